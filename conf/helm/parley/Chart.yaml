apiVersion: v2
name: parley
description: Several full nodes of one private Parley network, behind one name
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.25.0-0"
