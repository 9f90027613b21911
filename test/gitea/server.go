// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package gitea runs a real Gitea on loopback, with HTTPS, SSH and pull requests.
package gitea

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"golang.org/x/crypto/ssh/knownhosts"
	"k8s.io/client-go/util/cert"

	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/env/cache"
)

// The account of the hub has all repositories.
const (
	Account = "platform-bot"
	Email   = "platform-bot@example.com"
)

// These users open and review pull requests.
const author, reviewer = "ci", "alex"

// configuration offers only a key exchange that is not a default of the SSH library.
const configuration = `
[server]
PROTOCOL = https
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %[2]d
ROOT_URL = https://127.0.0.1:%[2]d/
CERT_FILE = %[1]s/tls.crt
KEY_FILE = %[1]s/tls.key
OFFLINE_MODE = true
START_SSH_SERVER = true
BUILTIN_SSH_SERVER_USER = git
SSH_LISTEN_HOST = 127.0.0.1
SSH_PORT = %[3]d
SSH_SERVER_HOST_KEYS = %[1]s/host.key
SSH_SERVER_KEY_EXCHANGES = diffie-hellman-group16-sha512
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Warn
`

// nobody is the user of the server if the tests run as root, which Gitea refuses.
const nobody = 65534

// Server is a running Gitea. Its methods fail the test on errors.
type Server struct {
	t                              testing.TB
	dir, url, sshAddress, password string
	ca, knownHosts                 []byte
	client                         *http.Client // has the session of the account
}

// Start runs the Gitea of the PATH, or else that of conda-forge, until the test ends. It skips the test if there is neither.
// With Ginkgo, pass GinkgoTB().
func Start(ctx context.Context, t testing.TB) *Server {
	t.Helper()
	s := &Server{t: t, password: rand.Text()}
	program, err := cache.Program(ctx, "gitea", t.Output(), cache.Conda("gitea-conda", []string{"gitea=1.25"}, "gitea"))
	if errors.Is(err, exec.ErrNotFound) {
		t.Skip("this test needs gitea, or micromamba to install it")
	}
	s.must(err)
	s.dir, err = os.MkdirTemp("/tmp", "gitea") // The user's cache and the parents of TMPDIR may be closed to other users.
	s.must(err)
	t.Cleanup(func() { // Its last git commands may still write.
		s.retry(time.Minute, func() error { return os.RemoveAll(s.dir) })
	})
	s.writeFiles(program)
	s.must(s.command("migrate").Run())
	for _, user := range []string{Account, author, reviewer} {
		s.must(s.command("admin", "user", "create", "--username", user, "--email", user+"@example.com", "--password", s.password, "--must-change-password=false").Run())
	}
	server := s.command("web")
	s.must(server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	})
	s.signIn()
	return s
}

// writeFiles fills the server's directory with a copy of the program, its keys and its configuration.
func (s *Server) writeFiles(program string) {
	s.t.Helper()
	executable, err := os.ReadFile(program)
	s.must(err)
	ports, err := env.FreePorts(2)
	s.must(err)
	s.url = fmt.Sprint("https://127.0.0.1:", ports[0])
	s.sshAddress = fmt.Sprint("127.0.0.1:", ports[1])
	certificate, key, err := cert.GenerateSelfSignedCertKey("127.0.0.1", nil, nil)
	s.must(err)
	s.ca = certificate
	hostKey, host := s.newKey()
	s.knownHosts = []byte(knownhosts.Line([]string{s.sshAddress}, host.PublicKey()))
	for name, content := range map[string][]byte{
		"gitea": executable, "tls.crt": certificate, "tls.key": key, "host.key": hostKey, "app.ini": fmt.Appendf(nil, configuration, s.dir, ports[0], ports[1]),
	} {
		s.must(os.WriteFile(filepath.Join(s.dir, name), content, 0o700))
		if os.Geteuid() == 0 {
			s.must(errors.Join(os.Chown(s.dir, nobody, nobody), os.Chown(filepath.Join(s.dir, name), nobody, nobody)))
		}
	}
}

func (s *Server) command(args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(s.dir, "gitea"), append([]string{"--config", filepath.Join(s.dir, "app.ini")}, args...)...)
	cmd.Dir = s.dir
	cmd.Env = []string{"HOME=" + s.dir, "PATH=" + os.Getenv("PATH")}
	cmd.Stdout = s.t.Output()
	cmd.Stderr = cmd.Stdout
	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	return cmd
}

// signIn waits until the server answers.
func (s *Server) signIn() {
	s.t.Helper()
	cookies, err := cookiejar.New(nil)
	s.must(err)
	roots, err := cert.NewPoolFromBytes(s.ca)
	s.must(err)
	s.client = &http.Client{Jar: cookies, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	s.retry(3*time.Minute, func() error {
		return s.submit("/user/login", url.Values{"user_name": {Account}, "password": {s.password}})
	})
}

func (s *Server) retry(timeout time.Duration, try func() error) {
	s.t.Helper()
	err := try()
	for deadline := time.Now().Add(timeout); err != nil && time.Now().Before(deadline); err = try() {
		time.Sleep(time.Second)
	}
	s.must(err)
}

func (s *Server) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}
