apiVersion: v2
name: parley
description: Several full nodes of one private Parley network, behind one name
type: application
version: 1.0.0-rc.5
appVersion: 1.0.0-rc.5
kubeVersion: ">=1.25.0-0"
