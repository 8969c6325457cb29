# Restarts the brokers of a StatefulSet, and gives a verdict. Copy this file, and edit the lines that say CHANGE. Then:
#
#     run-job.sh watch.yaml --namespace kafka
#
# docs/guides/kubernetes.md explains it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kafka-chaos-watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kafka-chaos-watch
subjects:
  - { kind: ServiceAccount, name: kafka-chaos-watch }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: kafka-chaos-watch }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kafka-chaos-watch
rules:
  # Only for the two kubectl commands below. "watch" itself needs no permission in Kubernetes.
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [kafka] # CHANGE
    verbs: [get, list, watch, patch]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: kafka-chaos-watch
spec:
  # So that "kubectl apply" alone starts nothing. run-job.sh resumes the Job after you have confirmed.
  suspend: true
  # A second attempt would restart your brokers again.
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka-chaos
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
    spec:
      serviceAccountName: kafka-chaos-watch
      restartPolicy: Never
      # If the Job is deleted, kafka-chaos waits up to five minutes for a healthy cluster, and deletes its topic.
      terminationGracePeriodSeconds: 400
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: kafka-chaos
          image: registry.example/kafka-chaos:1 # CHANGE
          command: [keep-results, bash, -ec]
          # CHANGE the address and the StatefulSet. Keep "exec", so that kafka-chaos gets SIGTERM.
          args:
            - |
              exec kafka-chaos watch kafka:9092 --out results -- sh -ec '
                kubectl rollout restart statefulset/kafka
                kubectl rollout status statefulset/kafka --timeout=1h'
          # No CPU limit, because throttling would look like an outage.
          resources:
            requests: { cpu: 500m, memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: work, mountPath: /work }
            - { name: login, mountPath: /login }
      volumes:
        - name: work
          emptyDir: {}
        # For --client-config /login/client.properties
        - name: login
          secret: { secretName: kafka-chaos-login, optional: true }
