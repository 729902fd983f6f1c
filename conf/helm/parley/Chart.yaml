apiVersion: v2
name: parley
description: Several full nodes of one private Parley network, behind one name
type: application
version: 1.0.0-rc.2
appVersion: 1.0.0-rc.2
kubeVersion: ">=1.25.0-0"
