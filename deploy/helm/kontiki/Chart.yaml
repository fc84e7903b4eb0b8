apiVersion: v2
name: kontiki
description: An etcd-compatible, strongly consistent, distributed key-value store.
type: application
# The version of the chart, and that of the image it starts.
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.27.0-0"
keywords: [etcd, key-value, database]
