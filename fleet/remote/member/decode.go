// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"net/http"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

// newWatchClient returns a dynamic client that decodes with eventDecoder.
func newWatchClient(cfg *rest.Config, c *http.Client) (dynamic.Interface, error) {
	cfg = dynamic.ConfigFor(cfg)
	format, _ := runtime.SerializerInfoForMediaType(cfg.NegotiatedSerializer.SupportedMediaTypes(), runtime.ContentTypeJSON)
	stream := *format.StreamSerializer
	stream.Serializer = eventDecoder{stream.Serializer}
	format.Serializer, format.StreamSerializer = eventDecoder{format.Serializer}, &stream
	cfg.NegotiatedSerializer, cfg.AcceptContentTypes = runtime.NewSimpleNegotiatedSerializer(format), runtime.ContentTypeJSON
	requests, err := rest.UnversionedRESTClientForConfigAndClient(cfg, c)
	if err != nil {
		return nil, err
	}
	return dynamic.New(requests), nil
}

// eventDecoder parses a watch event and its object once each. client-go parses both several times to determine
// their kinds, which is a quarter of the cost of a Machine event. Lists and errors are left to client-go.
type eventDecoder struct{ runtime.Serializer }

// Decode implements runtime.Decoder.
func (d eventDecoder) Decode(text []byte, kind *schema.GroupVersionKind, into runtime.Object) (runtime.Object, *schema.GroupVersionKind, error) {
	switch into.(type) {
	case *metav1.WatchEvent:
		return into, kind, json.Unmarshal(text, into)
	case nil:
		u := &unstructured.Unstructured{}
		if json.Unmarshal(text, &u.Object) == nil && (u.GetName() != "" || isBookmark(u)) {
			return u, new(u.GroupVersionKind()), nil
		}
	}
	return d.Serializer.Decode(text, kind, into)
}

// isBookmark reports whether an object without a name comes from a bookmark event, which an idle watch receives every minute.
func isBookmark(u *unstructured.Unstructured) bool {
	return u.GetResourceVersion() != "" && u.GetKind() != "" && u.GetKind() != "Status" && !u.IsList()
}
