// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Every page works without this script. It keeps the page up to date, applies controls at once, and opens confirmations in a dialog.
const dialog = document.getElementById('dialog')
const state = document.getElementById('state')
const main = document.querySelector('main')
const stopped = 'The dashboard has stopped or is unreachable, so this may be stale.'

// The token is in a cookie now. It should not be bookmarked or shown on a shared screen.
const address = new URL(location.href)
address.searchParams.delete('token')
history.replaceState(null, '', address)

async function load(url, options) {
  const answer = await fetch(url, options)
  return Object.assign(new DOMParser().parseFromString(await answer.text(), 'text/html'), {failed: answer.status >= 500})
}

function say(text) {
  if (state.textContent !== text) state.textContent = text
}

// Live updates

// version is that of the page, or empty after an error.
let loading, again = false, version = document.body.dataset.version
// refresh returns the update that is in progress, or starts one.
function refresh() {
  if (loading) again = true
  return loading ??= update().finally(() => {
    loading = undefined
    if (again) { again = false; setTimeout(refresh, 300) }
  })
}

async function update() {
  try {
    const url = location.href, next = await load(url)
    const banner = next.getElementById('state').textContent
    say(banner || (next.failed ? next.querySelector('main p').textContent : ''))
    version = next.failed ? '' : next.body.dataset.version
    if (!next.failed && url === location.href) show(next) // the last state is more useful than an error
  } catch {
    fail(stopped)
  }
}

function fail(text) {
  version = ''
  say(text)
}

// show changes only what differs, so that the focus, open lists, scroll positions and unfinished input stay.
function show(next) {
  const focused = document.activeElement, link = focused?.getAttribute('href')
  prepare(next)
  for (const id of ['top', 'clock', 'main']) {
    if (document.getElementById(id)) patch(document.getElementById(id), next.getElementById(id))
  }
  if (link && (!focused.isConnected || focused.getAttribute('href') !== link)) {
    (document.querySelector(`a[href="${CSS.escape(link)}"]`) ?? main).focus({preventScroll: true})
  }
  document.title = next.title
}

function patch(old, next) {
  if (old.nodeName !== next.nodeName || old.id !== next.id) return old.replaceWith(next)
  if (old.isEqualNode(next)) return
  if (old.nodeType !== Node.ELEMENT_NODE) { old.nodeValue = next.nodeValue; return }
  const moved = old.matches('#clock input') && old.defaultValue !== next.defaultValue
  for (const name of old.getAttributeNames()) if (!next.hasAttribute(name) && name !== 'open') old.removeAttribute(name)
  for (const {name, value} of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value)
  if (moved && !old.matches(':active') && !requested) old.value = old.defaultValue
  const olds = [...old.childNodes], nexts = [...next.childNodes]
  nexts.forEach((child, i) => olds[i] ? patch(olds[i], child) : old.append(child))
  olds.slice(nexts.length).forEach(child => child.remove())
}

// prepare gives each group of tiles one tab stop. The arrow keys move within it.
function prepare(page) {
  for (const tile of page.querySelectorAll('.tiles a:not(:first-child)')) tile.tabIndex = -1
  const play = page.getElementById('play')
  if (play) play.textContent = playing ? 'Pause' : 'Play'
}

// poll holds no connection between its requests, so any number of tabs works.
async function poll() {
  const silence = setTimeout(() => fail('The dashboard is not responding, so this may be stale.'), 12000)
  try {
    const answer = await fetch('/changes?since=' + version)
    if (answer.status !== 204) await refresh()
  } catch {
    fail(stopped)
  }
  clearTimeout(silence)
  setTimeout(poll, 1000)
}
setTimeout(poll, 1000)
// A browser slows down the timers of a hidden tab.
document.addEventListener('visibilitychange', () => document.hidden || refresh())

// Tiles

main.addEventListener('keydown', event => {
  const tile = event.target.closest('.tiles a')
  if (!tile || event.altKey || event.ctrlKey || event.metaKey) return
  const all = [...tile.parentElement.children], i = all.indexOf(tile), inColumn = other => other.offsetLeft === tile.offsetLeft
  const to = {
    ArrowRight: all[i + 1], ArrowLeft: all[i - 1], Home: all[0], End: all.at(-1),
    ArrowDown: all.slice(i + 1).find(inColumn), ArrowUp: all.slice(0, i).findLast(inColumn),
  }[event.key]
  if (to) { event.preventDefault(); to.focus() }
})

// Filters are part of the URL. Applying one keeps the focus on its control.

let shown = location.search
function apply(form) {
  const query = new URLSearchParams([...new FormData(form)].filter(([, value]) => value !== '')).toString()
  history.pushState(null, '', form.action.split('?')[0] + (query && '?' + query))
  shown = location.search
  refresh()
}
main.addEventListener('change', event => event.target.matches('.controls select') && apply(event.target.form))
main.addEventListener('submit', event => {
  if (!event.target.matches('.controls')) return
  event.preventDefault()
  apply(event.target)
})
addEventListener('popstate', () => shown !== location.search && location.reload())

// Virtual time

let playing = false, requested, moving
// move sends one request at a time, and skips positions that the slider has already left.
function move(fields) {
  requested = fields
  return moving ??= (async () => {
    while (requested) {
      const body = new URLSearchParams({token: clock.querySelector('[name=token]').value, ...requested})
      requested = undefined
      const answer = await fetch('/time', {method: 'POST', body, redirect: 'manual'}).catch(() => null)
      if (answer?.type !== 'opaqueredirect') { playing = false; say(answer ? await answer.text() : stopped); continue }
      await loading // it may have been requested before the time moved
      await refresh()
    }
    moving = undefined
  })()
}

async function play(button) {
  playing = !playing
  prepare(document)
  const slider = clock.querySelector('[type=range]'), atEnd = () => +slider.defaultValue + +slider.step > +slider.max
  if (playing && atEnd()) await move({position: 0})
  while (playing) {
    const last = atEnd()
    await Promise.all([move({by: button.dataset.by}), new Promise(done => setTimeout(done, 250))])
    playing &&= !last
  }
  prepare(document)
}

const clock = document.getElementById('clock')
clock?.addEventListener('input', event => event.target.matches('[type=range]') && move({position: event.target.value}))
clock?.addEventListener('click', event => event.target.id === 'play' && play(event.target))
clock?.addEventListener('submit', event => {
  event.preventDefault()
  move(Object.fromEntries(new FormData(event.target, event.submitter)))
})

// Confirmations

// ask shows a page in the dialog. Text that was typed into its previous form stays.
function ask(page) {
  const typed = dialog.open ? [...dialog.querySelectorAll('input[id]')] : []
  for (const input of typed) page.getElementById(input.id)?.setAttribute('value', input.value)
  dialog.replaceChildren(page.getElementById('asked-body') ?? page.querySelector('main .card') ?? page.body)
  if (!dialog.open) dialog.showModal()
  // A long dialog is read from its top, where an approval has the results of the earlier waves.
  const isLong = dialog.scrollHeight > dialog.clientHeight
  const start = dialog.querySelector(isLong ? '#asked' : '#reason') ?? dialog.querySelector('a, button')
  start?.focus({preventScroll: true})
  dialog.scrollTop = 0
}

document.addEventListener('click', async event => {
  const link = event.target.closest('a')
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return
  if (link.matches('[data-dialog]')) {
    event.preventDefault()
    load(link.href).then(ask, () => fail(stopped))
  } else if (link.matches('dialog [data-close]')) {
    event.preventDefault()
    dialog.close()
  }
})

// submit shows the result of a form. If it has none, it returns the error, which may be an element.
async function submit(form) {
  if (state.textContent) return 'Not applied. ' + state.textContent
  try {
    const page = await load(form.action, {method: 'POST', body: new URLSearchParams(new FormData(form))})
    if (page.getElementById('result')) return ask(page)
    return page.getElementById('refusal') ?? 'Not applied. ' + (page.querySelector('main p') ?? page.body).textContent
  } catch {
    return 'The connection was lost, so the command may or may not have run. Check the page before you repeat it.'
  }
}

dialog.addEventListener('submit', async event => {
  event.preventDefault()
  const form = event.target, button = form.querySelector('button'), alert = form.querySelector('[role=alert]')
  button.disabled = true
  alert.replaceChildren()
  alert.replaceChildren(await submit(form) ?? '')
  button.disabled = false
  button.scrollIntoView({block: 'nearest'})
  refresh()
})

prepare(document)
