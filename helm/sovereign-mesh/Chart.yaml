apiVersion: v2
name: sovereign-mesh
description: Nodes of a mesh without authorities. One pod is one node, with its own identity on its own volume.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.25.0-0"
keywords: [mesh, onion-routing, peer-to-peer]
annotations:
  licenses: Apache-2.0
