# Injects faults into the Kafka of a namespace. Copy this file, and edit the lines that say CHANGE. Then:
#
#     run-job.sh run.yaml --namespace kafka
#
# docs/guides/kubernetes.md explains it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kafka-chaos-run
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kafka-chaos-run
subjects:
  - { kind: ServiceAccount, name: kafka-chaos-run }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: kafka-chaos-run }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kafka-chaos-run
rules:
  # A Role can grant access only to its own namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # To find the pods, and to see their restarts.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  # To prove which node runs in a pod, and for kill, stop and pause.
  - apiGroups: [""]
    resources: [pods/exec]
    resourceNames: &pods [kafka-0, kafka-1, kafka-2] # CHANGE: all brokers and controllers
    verbs: [create]
  - apiGroups: [""]
    resources: [pods, pods/log]
    resourceNames: *pods
    verbs: [get]
  # You can remove each of the following rules. kafka-chaos then skips the experiments that need it.
  # For the helper: network faults, and signals for a JVM that is process 1.
  - apiGroups: [""]
    resources: [pods/ephemeralcontainers]
    resourceNames: *pods
    verbs: [update]
  # For delete-pod and roll-pods.
  - apiGroups: [""]
    resources: [pods]
    resourceNames: *pods
    verbs: [delete]
  # To follow minReadySeconds, and to refuse a deletion from which an OrderedReady StatefulSet might not recover.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get]
  # For evict.
  - apiGroups: [""]
    resources: [pods/eviction]
    resourceNames: *pods
    verbs: [create]
  # client-dns needs a helper in the Job's own pod, whose name is random. So these rules cover ALL pods of the namespace.
  # - {apiGroups: [""], resources: [pods], verbs: [get]}
  # - {apiGroups: [""], resources: [pods/exec], verbs: [create]}
  # - {apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [update]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: kafka-chaos-run
spec:
  # So that "kubectl apply" alone starts nothing. run-job.sh resumes the Job after you have confirmed.
  suspend: true
  # A second attempt would inject the faults again.
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka-chaos
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
    spec:
      serviceAccountName: kafka-chaos-run
      restartPolicy: Never
      # If the Job is deleted, kafka-chaos heals its faults, waits for the nodes, and deletes its topics.
      terminationGracePeriodSeconds: 400
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: kafka-chaos
          image: &image registry.example/kafka-chaos:1 # CHANGE
          command: [keep-results, bash, -ec]
          # CHANGE the address and the experiments. Keep "exec", so that kafka-chaos gets SIGTERM.
          args:
            - |
              kafka-chaos attach kafka:9092 --namespace "$NAMESPACE" --helper-image "$IMAGE"
              exec kafka-chaos run kill-leader --cluster cluster.yaml --yes --out results
          env:
            - { name: IMAGE, value: *image }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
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
            - { name: experiments, mountPath: /experiments }
      volumes:
        - name: work
          emptyDir: {}
        # For --client-config /login/client.properties
        - name: login
          secret: { secretName: kafka-chaos-login, optional: true }
        # For your own experiments, such as /experiments/mine.ts
        - name: experiments
          configMap: { name: kafka-chaos-experiments, optional: true }
