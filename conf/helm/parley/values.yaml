# See src/main/resources/docs/run/kubernetes.md.

# Where people reach the nodes, such as "https://chat.example.org". Required.
url: ""

# The name of the network. Later, an admin changes it in the web client.
networkName: Parley

# How many nodes. Each stores every record.
replicas: 3

image:
  # Build conf/Dockerfile, and push it to a registry of your own.
  repository: parley
  # "" is the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The volume of each node. "" is the cluster's default storage class.
# Kubernetes refuses a plain upgrade that changes storage or backups: see "Change the persistent volumes" in the documentation.
storage:
  size: 20Gi
  className: ""

# A second volume for each node, on which it makes a backup each day.
backups:
  enabled: true
  size: 40Gi
  className: ""

# An Ingress for the host of url. Turn it off if you bring your own way to the Service.
ingress:
  enabled: true
  className: ""
  annotations: {}
  # The Secret with the certificate. "" is RELEASE-tls.
  tlsSecret: ""

# A Secret of your own, with 64 hex digits under the key "secret". With "", the chart makes one and keeps it. Tools that only
# render the chart, such as Argo CD, would make a new one each time: name one then.
poolSecret: ""

# A TURN server for calls, which the chart does not bring: see docs/run/calls.md.
turn:
  # Such as ["stun:turn.example.org:3478", "turn:turn.example.org:3478?transport=udp"].
  urls: []
  # A Secret with coturn's static-auth-secret under the key "secret".
  secretName: ""

# How long a node goes on serving after it was told to stop. The ingress must notice within this time.
drainSeconds: 10

# A node sizes its heap and its number of connections from the memory limit.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 1536Mi

# More settings of conf/node.toml, as environment variables. For instance PARLEY_OPERATORS: "0x…". Put numbers in quotes.
env: {}

# With {}, the pods prefer different machines, but share one if there is no other.
affinity: {}

clusterDomain: cluster.local
podAnnotations: {}
nodeSelector: {}
tolerations: []
