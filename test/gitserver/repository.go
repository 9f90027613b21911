// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

// environment makes git independent of the user's configuration.
func environment() []string {
	return []string{
		"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_NOSYSTEM=1", "GIT_AUTHOR_NAME=Alex", "GIT_AUTHOR_EMAIL=alex@example.com",
		"GIT_COMMITTER_NAME=Alex", "GIT_COMMITTER_EMAIL=alex@example.com",
	}
}

// Run runs git in the repository, and returns its exact output. It never fails the test.
func (s *Server) Run(stdin string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.Command(s.binary, args...)
	cmd.Dir, cmd.Env = filepath.Dir(s.Dir), append(environment(), "GIT_DIR="+s.Dir)
	cmd.Stdin, cmd.Stderr = strings.NewReader(stdin), &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s%s", strings.Join(args, " "), err, out, &stderr)
	}
	return string(out), nil
}

// Git runs git in the repository, and returns its trimmed output.
func (s *Server) Git(args ...string) string {
	s.t.Helper()
	out, err := s.Run("", args...)
	s.must(err)
	return strings.TrimSpace(out)
}

// Head returns the last commit.
func (s *Server) Head() string {
	s.t.Helper()
	return s.Git("rev-parse", Branch)
}

// Commit adds or replaces files as another user, also on a protected branch, and returns the hash.
func (s *Server) Commit(message string, files map[string]string) string {
	s.t.Helper()
	var changes strings.Builder
	for name, content := range files {
		fmt.Fprintf(&changes, "M 100644 inline %s\ndata %d\n%s\n", name, len(content), content)
	}
	return s.Import(message, changes.String())
}

// Import is Commit for changes in the format of git fast-import, which also has modes, deletions and merges.
func (s *Server) Import(message, changes string) string {
	s.t.Helper()
	var hash string
	var err error
	for range 20 { // A client may push at the same time.
		stream := fmt.Sprintf("commit refs/heads/%s\nmark :1\ncommitter Alex <alex@example.com> now\ndata %d\n%s\n", Branch, len(message), message)
		if parent, err := s.Run("", "rev-parse", "--verify", Branch); err == nil {
			stream += "from " + parent
		}
		if hash, err = s.Run(stream+changes+"\nget-mark :1\n", "fast-import", "--quiet", "--date-format=now"); err == nil {
			break
		}
	}
	s.must(err)
	return strings.TrimSpace(hash)
}

// Read returns a file of the last commit.
func (s *Server) Read(path string) string {
	s.t.Helper()
	out, err := s.Run("", "cat-file", "blob", Branch+":"+path)
	s.must(err)
	return out
}

// Files returns the regular files of a commit or a branch by their paths.
func (s *Server) Files(revision string) map[string]string {
	s.t.Helper()
	out, err := s.Run("", "archive", revision)
	s.must(err)
	files := map[string]string{}
	for archive := tar.NewReader(strings.NewReader(out)); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		s.must(err)
		content, err := io.ReadAll(archive)
		s.must(err)
		if header.Typeflag == tar.TypeReg {
			files[header.Name] = string(content)
		}
	}
}

// Protect rejects all pushes with a message, until Unprotect.
func (s *Server) Protect(message string) {
	s.t.Helper()
	s.write("rejection", message+"\n")
	s.Hook("pre-receive", "cat rejection >&2; exit 1")
}

// ProtectBranch is Protect for only the pushes to Branch.
func (s *Server) ProtectBranch(message string) {
	s.t.Helper()
	s.write("rejection", message+"\n")
	s.Hook("pre-receive", "if grep -q ' refs/heads/"+Branch+"$'; then cat rejection >&2; exit 1; fi")
}

// Unprotect accepts pushes again.
func (s *Server) Unprotect() {
	s.t.Helper()
	s.Hook("pre-receive", "")
}

// Hook installs a shell script as a Git hook.
func (s *Server) Hook(name, script string) {
	s.t.Helper()
	s.write("hooks/"+name, "#!/bin/sh\n"+script+"\n")
}

func (s *Server) write(name, content string) {
	s.t.Helper()
	syscall.ForkLock.RLock() // A process that inherits the open file would prevent its execution.
	defer syscall.ForkLock.RUnlock()
	file := filepath.Join(s.Dir, name)
	s.must(os.MkdirAll(filepath.Dir(file), 0o700))
	s.must(os.WriteFile(file+".new", []byte(content), 0o700))
	s.must(os.Rename(file+".new", file))
}

// Fsck fails the test if the repository has a malformed or missing object.
func (s *Server) Fsck() {
	s.t.Helper()
	s.Git("fsck", "--strict", "--full")
}
