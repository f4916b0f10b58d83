# On top of values.yaml: autoscalers that follow within a minute, so that a test sees them come and go.
proposal-service:
  autoscaling: &quick
    enabled: true
    minReplicas: 2
    maxReplicas: 4
    cpuUtilization: 0
    requestsPerSecond: 4
    behavior:
      scaleUp:
        stabilizationWindowSeconds: 0
        policies: [{type: Pods, value: 2, periodSeconds: 15}]
      scaleDown:
        stabilizationWindowSeconds: 20
        policies: [{type: Pods, value: 2, periodSeconds: 15}]
voting-service:
  autoscaling:
    <<: *quick
    maxReplicas: 3
    requestsPerSecond: 0
    kafkaLag: 1000
    outboxAgeSeconds: 15
