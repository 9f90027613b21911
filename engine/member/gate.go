// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Gate returns a writer that calls mayWrite before each write, and does not write if it returns an error.
func Gate(w client.Writer, mayWrite func() error) client.Writer { return gatedWriter{w, mayWrite} }

type gatedWriter struct {
	client.Writer

	mayWrite func() error
}

func (g gatedWriter) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	if err := g.mayWrite(); err != nil {
		return err
	}
	return g.Writer.Create(ctx, o, opts...)
}

func (g gatedWriter) Delete(ctx context.Context, o client.Object, opts ...client.DeleteOption) error {
	if err := g.mayWrite(); err != nil {
		return err
	}
	return g.Writer.Delete(ctx, o, opts...)
}

func (g gatedWriter) Update(ctx context.Context, o client.Object, opts ...client.UpdateOption) error {
	if err := g.mayWrite(); err != nil {
		return err
	}
	return g.Writer.Update(ctx, o, opts...)
}

func (g gatedWriter) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	if err := g.mayWrite(); err != nil {
		return err
	}
	return g.Writer.Patch(ctx, o, p, opts...)
}

func (g gatedWriter) Apply(ctx context.Context, o runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	if err := g.mayWrite(); err != nil {
		return err
	}
	return g.Writer.Apply(ctx, o, opts...)
}

func (g gatedWriter) DeleteAllOf(ctx context.Context, o client.Object, opts ...client.DeleteAllOfOption) error {
	if err := g.mayWrite(); err != nil {
		return err
	}
	return g.Writer.DeleteAllOf(ctx, o, opts...)
}
