// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"

	"github.com/go-logr/logr"
	uberzap "go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// newLogger returns the hub's logger. It encodes the values of WithValues only when a line is written: each reconcile gets a logger with
// values of its own, and most write nothing.
func newLogger(o *zap.Options) logr.Logger {
	lazy := uberzap.WrapCore(func(c zapcore.Core) zapcore.Core { return lazyCore{singleLineCore{c}} })
	return zap.New(zap.UseFlagOptions(o), zap.RawZapOpts(lazy))
}

// lazyCore turns each With into a WithLazy, which logr does not expose.
type lazyCore struct{ zapcore.Core }

func (c lazyCore) With(fields []zapcore.Field) zapcore.Core {
	return lazyCore{zapcore.NewLazyWith(c.Core, fields)}
}

// singleLineCore escapes line breaks in the message of an entry, which can quote a node. The console encoder escapes only values.
type singleLineCore struct{ zapcore.Core }

var lineBreaks = strings.NewReplacer("\n", `\n`, "\r", `\r`)

func (c singleLineCore) With(fields []zapcore.Field) zapcore.Core {
	return singleLineCore{c.Core.With(fields)}
}

func (c singleLineCore) Check(e zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	e.Message = lineBreaks.Replace(e.Message)
	return c.Core.Check(e, checked)
}
