// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package outbound connects to untrusted servers: management and workload clusters, whose kubeconfigs a tenant or a
// compromised cluster may have written. It guards against requests to internal addresses and against oversized responses.
package outbound

import (
	"context"
	"crypto/tls"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"syscall"
	"time"

	"k8s.io/client-go/rest"
)

// Rules restrict outbound connections. The zero value is the strictest.
type Rules struct {
	// Allow are networks that may be reached although they are local: see localNetworks.
	Allow []netip.Prefix
	// Insecure allows http, and servers whose certificate is not checked.
	Insecure bool
	// Management is the connection whose proxy kubeconfigs inherit, if any. See ForWorkloadsOf.
	Management *rest.Config
}

// The flags that set the rules. Messages name them.
const (
	allowFlag    = "allow-member-addresses"
	insecureFlag = "allow-insecure-members"
)

// AddFlags adds the flags that set the rules.
func (r *Rules) AddFlags(f *flag.FlagSet) {
	f.Func(allowFlag, "loopback, link-local or metadata networks that kubeconfigs of management and workload clusters may point to, "+
		"for example 127.0.0.0/8", r.allow)
	f.BoolVar(&r.Insecure, insecureFlag, false, "allow kubeconfigs of management and workload clusters with http or "+
		"insecure-skip-tls-verify, which exposes their tokens to interception")
}

func (r *Rules) allow(text string) error {
	for entry := range strings.SplitSeq(text, ",") {
		network, err := netip.ParsePrefix(strings.TrimSpace(entry))
		if err != nil {
			return fmt.Errorf("%q must be a network, for example 127.0.0.0/8", entry)
		}
		r.Allow = append(r.Allow, network)
	}
	return nil
}

// localNetworks returns the loopback, link-local, multicast and cloud metadata networks. No cluster serves its API there.
func localNetworks() []netip.Prefix {
	var all []netip.Prefix
	for _, text := range [...]string{
		"0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3", // the last one: multicast, reserved and broadcast
		"::/96", "fe80::/10", "ff00::/8", // the first one: unspecified, loopback, and IPv4 addresses in an old form
		"64:ff9b::/104", "64:ff9b::7f00:0/104", "64:ff9b::a9fe:0/112", // the first three IPv4 networks behind NAT64
		"100.100.100.200/32", "168.63.129.16/32", "fd00:ec2::254/128", "fd20:ce::254/128", // metadata outside link-local
	} {
		all = append(all, netip.MustParsePrefix(text))
	}
	return all
}

// addressError reports an address that is not allowed.
type addressError struct{ address netip.Addr }

func (e *addressError) Error() string {
	return fmt.Sprintf("it resolves to %s, which is a loopback, link-local or metadata address; use another address, or allow this "+
		"one with the flag --%s=%s", e.address, allowFlag, netip.PrefixFrom(e.address, e.address.BitLen()))
}

// Describe returns the error of an HTTP request without its URL, and without details that would reveal the services in
// this network to the URL's author.
func Describe(err error) error {
	if _, is := errors.AsType[*tls.CertificateVerificationError](err); is {
		return errors.New("the certificate of the server is not trusted")
	}
	if refused, is := errors.AsType[*addressError](err); is {
		return fmt.Errorf("the URL is not allowed: %w", refused)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return errors.New("the request timed out")
	}
	return errors.New("the server is unreachable")
}

// Untrusted reports whether a connection failed because of the server's address or certificate, which a retry does not fix.
func Untrusted(err error) bool {
	_, certificate := errors.AsType[*tls.CertificateVerificationError](err)
	_, address := errors.AsType[*addressError](err)
	return certificate || address
}

// Check returns an error for an address that must not be reached.
func (r Rules) Check(address netip.Addr) error {
	address = address.Unmap().WithZone("")
	contains := func(network netip.Prefix) bool { return network.Contains(address) }
	if slices.ContainsFunc(r.Allow, contains) || !slices.ContainsFunc(localNetworks(), contains) {
		return nil
	}
	return &addressError{address}
}

// CheckHost is Check for the host of a URL, which Dial does not see behind a proxy. Names are accepted.
func (r Rules) CheckHost(host string) error {
	if address, err := netip.ParseAddr(host); err == nil {
		return r.Check(address)
	}
	return nil
}

// Dial connects to an address unless Check refuses it. The resolved address is checked for every connection.
func (r Rules) Dial(ctx context.Context, network, address string) (net.Conn, error) {
	d := net.Dialer{
		Timeout: 30 * time.Second, KeepAlive: 30 * time.Second, // the client-go defaults
		Control: func(_, resolved string, _ syscall.RawConn) error {
			at, err := netip.ParseAddrPort(resolved)
			if err != nil {
				return err
			}
			return r.Check(at.Addr())
		},
	}
	return d.DialContext(ctx, network, address)
}
