# A Kubernetes for the tests:
#
#   kind create cluster --config test/live/kubernetes/provide/kind.yaml
#   KAFKA_CHAOS_TEST_CONTEXT=kind-kafka-chaos npm run test:kubernetes
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
name: kafka-chaos
nodes:
  - role: control-plane
  - role: worker
  - role: worker
  - role: worker
