// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"golang.org/x/crypto/ssh"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// sshTransport runs one command. The end of the context that dialed it closes the connection.
type sshTransport struct {
	client     *ssh.Client
	disconnect func()
	program    string
	// stdin is nil unless the server waits for a request.
	stdin  io.WriteCloser
	stdout *bufio.Reader
}

func dialSSH(ctx context.Context, u *url.URL, service string, secret map[string][]byte, rules outbound.Rules) (transport, error) {
	address := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "22"))
	if isApp(secret) && len(secret["identity"]) == 0 {
		return nil, refused("the Secret is that of a GitHub App, which cannot use SSH; set spec.url to an https URL")
	}
	signer, err := privateKey(secret, "identity", "password")
	if err != nil {
		return nil, err
	}
	keys, err := knownKeys(secret["known_hosts"], address)
	if err != nil {
		return nil, err
	}
	conn, err := rules.Dial(ctx, "tcp", address)
	if err != nil {
		return nil, connectionError(err)
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	t := &sshTransport{program: service + " " + quotePath(u.Path), disconnect: func() { stop(); _ = conn.Close() }}
	if t.client, err = handshake(conn, cmp.Or(u.User.Username(), secretLine(secret, "username"), "git"), signer, keys); err != nil {
		t.close()
		return nil, err
	}
	return t, nil
}

// privateKey parses one key of the Secret, with the passphrase in another.
func privateKey(secret map[string][]byte, key, passphrase string) (ssh.Signer, error) {
	signer, err := ssh.ParsePrivateKey(secret[key])
	if _, encrypted := errors.AsType[*ssh.PassphraseMissingError](err); encrypted {
		if signer, err = ssh.ParsePrivateKeyWithPassphrase(secret[key], []byte(secretLine(secret, passphrase))); err != nil {
			return nil, refused("the key " + key + " of the Secret is encrypted; set the key " + passphrase + " to its passphrase")
		}
	}
	if err != nil {
		return nil, refused("the key " + key + " of the Secret must be an SSH private key in PEM format")
	}
	return signer, nil
}

// algorithms adds the slower key exchanges to the defaults, since some servers offer no others.
func algorithms() (c ssh.Config) {
	c.SetDefaults()
	c.KeyExchanges = append(slices.Clip(c.KeyExchanges), ssh.KeyExchangeDH16SHA512, ssh.KeyExchangeDHGEXSHA256)
	return c
}

func handshake(conn net.Conn, user string, signer ssh.Signer, keys hostKeys) (*ssh.Client, error) {
	var verified atomic.Bool
	client, channels, requests, err := ssh.NewClientConn(conn, keys.host, &ssh.ClientConfig{
		Config: algorithms(), User: user, Auth: []ssh.AuthMethod{ssh.PublicKeys(signer)}, HostKeyAlgorithms: keys.algorithms(),
		HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
			err := keys.verify(key)
			verified.Store(err == nil)
			return err
		},
	})
	if err == nil {
		return ssh.NewClient(client, channels, requests), nil
	}
	if refusal, is := errors.AsType[*RefusedError](err); is {
		return nil, refusal
	}
	if mismatch, is := errors.AsType[*ssh.AlgorithmNegotiationError](err); is {
		return nil, refused("the server offers no supported SSH algorithm for " + mismatch.What + "; update its configuration")
	}
	// A failed authentication has no error type.
	if _, broken := errors.AsType[net.Error](err); broken || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || !verified.Load() {
		return nil, outbound.Describe(err)
	}
	return nil, refused("the server rejected the SSH key " + ssh.FingerprintSHA256(signer.PublicKey()) + " for user " + user +
		"; authorize it with write access, or correct the key identity of the Secret")
}

// quotePath returns the path of a URL as Git passes it to the server's shell.
func quotePath(path string) string {
	if strings.HasPrefix(path, "/~") {
		path = path[1:]
	}
	return "'" + strings.NewReplacer("'", `'\''`, "!", `'\!'`).Replace(path) + "'"
}

func (t *sshTransport) advertisement(context.Context) (io.Reader, error) {
	process, err := t.client.NewSession()
	if err != nil {
		return nil, errProtocol
	}
	var stderr output
	process.Stderr = &stderr
	stdin, errIn := process.StdinPipe()
	stdout, errOut := process.StdoutPipe()
	if errIn != nil || errOut != nil || process.Start(t.program) != nil {
		return nil, errProtocol
	}
	t.stdout = bufio.NewReader(stdout)
	if startsWithPacket(t.stdout) {
		t.stdin = stdin
		return t.stdout, nil
	}
	_ = stdin.Close()
	if _, failed := errors.AsType[*ssh.ExitError](process.Wait()); failed {
		return nil, refused("the repository cannot be opened; check spec.url, and that the SSH key has write access" + stderr.suffix())
	}
	return nil, errProtocol
}

// startsWithPacket is false for other output, such as the empty line that Gitea prints before it fails.
func startsWithPacket(r *bufio.Reader) bool {
	length, short := r.Peek(4)
	_, err := strconv.ParseUint(string(length), 16, 16)
	return short == nil && err == nil
}

func (t *sshTransport) exchange(_ context.Context, request []byte) (io.Reader, error) {
	t.finish(request)
	return t.stdout, nil
}

// finish ends the input. It ignores errors, because a server that stops reading gives the reason in its response.
func (t *sshTransport) finish(request []byte) {
	_, _ = t.stdin.Write(request)
	_ = t.stdin.Close()
	t.stdin = nil
}

func (t *sshTransport) close() {
	if t.stdin != nil {
		t.finish(pktline.FlushPkt) // Without an empty request, the server logs an error.
	}
	t.disconnect()
}
