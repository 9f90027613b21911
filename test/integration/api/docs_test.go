// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

var yamlBlock = regexp.MustCompile("(?s)```yaml\n(.*?)```")

var _ = It("accepts each YAML example of the documentation", func(ctx SpecContext) {
	Expect(hub.Create(ctx, &corev1.Namespace{Name: "argocd"})).To(Succeed())
	objects := 0
	for _, pattern := range []string{"README.md", "docs/*.md", "docs/*/*.md", "docs/*/*/*.md"} {
		pages, err := filepath.Glob("../../../" + pattern)
		Expect(err).NotTo(HaveOccurred())
		for _, page := range pages {
			text, err := os.ReadFile(page)
			Expect(err).NotTo(HaveOccurred())
			for _, block := range yamlBlock.FindAllSubmatch(text, -1) {
				for document := range bytes.SplitSeq(block[1], []byte("\n---\n")) {
					o := &unstructured.Unstructured{}
					Expect(yaml.UnmarshalStrict(document, &o.Object)).To(Succeed(), page)
					if o.GetAPIVersion() != "" { // The others are fragments.
						objects++
						Expect(dryRunCreate(ctx, strict, o)).To(Succeed(), page)
					}
				}
			}
		}
	}
	Expect(objects).To(BeNumerically(">", 20))
})
