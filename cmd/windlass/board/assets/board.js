// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Every page works without this script. It keeps the page up to date, and opens questions in a dialog.
const dialog = document.getElementById('dialog')
const state = document.getElementById('state')

// The token is in a cookie now. It should not be bookmarked or shown on a shared screen.
const address = new URL(location.href)
address.searchParams.delete('token')
history.replaceState(null, '', address)

async function load(url, options) {
  const answer = await fetch(url, options)
  return Object.assign(new DOMParser().parseFromString(await answer.text(), 'text/html'), {failed: answer.status >= 500})
}

// refresh puts the newest page in place of the old one. Where the person is stays: opened lists, the focus and a text half written.
let loading = false, again = false
async function refresh() {
  if (loading) { again = true; return }
  loading = true
  try {
    const next = await load(location.href), broken = next.getElementById('state').textContent
    say(broken || (next.failed ? next.querySelector('main p').textContent : ''))
    if (next.failed) return // what was seen last says more than an error
    const old = document.querySelector('main'), now = next.querySelector('main')
    const typing = document.activeElement?.matches('main input')
    if (now && !typing) {
      for (const open of now.querySelectorAll('details[id]')) {
        const before = document.getElementById(open.id)
        if (before) open.open = before.open
      }
      replace(old, now)
    }
    replace(document.querySelector('nav'), next.querySelector('nav'))
    document.title = next.title
  } catch {
    say('windlass board has stopped or is unreachable; this may be stale.')
  } finally {
    loading = false
    if (again) { again = false; setTimeout(refresh, 500) }
  }
}

function replace(old, now) {
  if (old.innerHTML === now.innerHTML) return
  const focused = old.querySelector(':focus'), link = focused?.getAttribute('href'), list = focused?.closest('details')?.id
  old.innerHTML = now.innerHTML
  const same = link ? `a[href="${CSS.escape(link)}"]` : list && `#${CSS.escape(list)} summary`
  if (same) old.querySelector(same)?.focus({preventScroll: true})
}

function say(text) {
  if (state.textContent !== text) state.textContent = text
}

const changes = new EventSource('/changes')
let silence
changes.onmessage = () => {
  clearTimeout(silence)
  silence = setTimeout(() => say('windlass board is not responding; this may be stale.'), 12000)
  refresh()
}
changes.onerror = () => say('windlass board has stopped or is unreachable; this may be stale.')

function ask(page) {
  dialog.replaceChildren(page.getElementById('asked-body') ?? page.querySelector('main'))
  if (!dialog.open) dialog.showModal()
  dialog.querySelector('input:not([type=hidden]), a, button')?.focus()
}

document.addEventListener('click', async event => {
  const link = event.target.closest('a')
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return
  if (link.matches('[data-dialog]')) {
    event.preventDefault()
    ask(await load(link.href))
  } else if (link.matches('dialog [data-close]')) {
    event.preventDefault()
    dialog.close()
  }
})

dialog.addEventListener('submit', async event => {
  event.preventDefault()
  const form = event.target
  form.querySelector('button').disabled = true
  ask(await load(form.action, {method: 'POST', body: new URLSearchParams(new FormData(form))}))
  refresh()
})
