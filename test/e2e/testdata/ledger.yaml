# An operator and its custom resource, with the Namespace last. Nothing removes the finalizer, as if the operator had stopped first.
apiVersion: example.com/v1
kind: Widget
metadata: {name: ledger, namespace: books, finalizers: [example.com/drop-database]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: books}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec: {containers: [{name: operator, image: operator}]}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: books}
stringData: {password: choose-your-own}
---
apiVersion: v1
kind: Namespace
metadata: {name: books}
