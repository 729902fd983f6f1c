# For people: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "parley.labels" . | nindent 4 }}
spec:
  selector: {{- include "parley.selector" . | nindent 4 }}
  ports:
    - { name: http, port: 80, targetPort: http }
---
# A DNS name for each node. A node becomes ready by catching up with the others, so they must find it before.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{- include "parley.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "parley.selector" . | nindent 4 }}
  ports:
    - { name: p2p, port: 4001, targetPort: p2p }
    - { name: metrics, port: 9464, targetPort: metrics }
