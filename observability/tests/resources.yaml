# For each performance limit: a value that is just acceptable, a warning and a critical value.
rule_files:
  - ../rules/recording.yaml
  - ../rules/resources.yaml
evaluation_interval: 1m
tests:
  - name: processors at 80 %
    interval: 1m
    input_series:
      - series: system_cpu_usage{application="voting-service", instance="v:9000"}
        values: 0.8x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoCpuBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: processors at 81 %
    interval: 1m
    input_series:
      - series: system_cpu_usage{application="voting-service", instance="v:9000"}
        values: 0.81x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoCpuBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}

  - name: processors at 91 %
    interval: 1m
    input_series:
      - series: system_cpu_usage{application="voting-service", instance="v:9000"}
        values: 0.91x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoCpuBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - *ticket
          - &page {labels: '{severity="page"}', value: 1}

  - name: memory at 90 %
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{application="voting-service", instance="v:9000"}
        values: 90x30
      - series: dao_memory_limit_bytes{application="voting-service", instance="v:9000"}
        values: 100x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMemoryFull", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: memory at 91 %
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{application="voting-service", instance="v:9000"}
        values: 91x30
      - series: dao_memory_limit_bytes{application="voting-service", instance="v:9000"}
        values: 100x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMemoryFull", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket]

  - name: memory at 96 %
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{application="voting-service", instance="v:9000"}
        values: 96x30
      - series: dao_memory_limit_bytes{application="voting-service", instance="v:9000"}
        values: 100x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMemoryFull", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket, *page]

  - name: disk at 89 %
    interval: 1m
    input_series:
      - series: dao_disk_busy_seconds_total{application="voting-service", instance="v:9000", device="vda"}
        values: 0+53.4x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDiskBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: disk at 91 %
    interval: 1m
    input_series:
      - series: dao_disk_busy_seconds_total{application="voting-service", instance="v:9000", device="vda"}
        values: 0+54.6x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDiskBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket]

  - name: disk at 96 %
    interval: 1m
    input_series:
      - series: dao_disk_busy_seconds_total{application="voting-service", instance="v:9000", device="vda"}
        values: 0+57.6x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDiskBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket, *page]

  - name: network at 79 %
    interval: 1m
    input_series:
      - series: dao_network_received_bytes_total{application="voting-service", instance="v:9000"}
        values: 0+60x30
      - series: dao_network_sent_bytes_total{application="voting-service", instance="v:9000"}
        values: 0+4740x30
      - series: dao_network_link_bytes_per_second{application="voting-service", instance="v:9000"}
        values: 100x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoNetworkBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: network at 81 %
    interval: 1m
    input_series:
      - series: dao_network_received_bytes_total{application="voting-service", instance="v:9000"}
        values: 0+60x30
      - series: dao_network_sent_bytes_total{application="voting-service", instance="v:9000"}
        values: 0+4860x30
      - series: dao_network_link_bytes_per_second{application="voting-service", instance="v:9000"}
        values: 100x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoNetworkBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket]

  - name: network at 91 %
    interval: 1m
    input_series:
      - series: dao_network_received_bytes_total{application="voting-service", instance="v:9000"}
        values: 0+60x30
      - series: dao_network_sent_bytes_total{application="voting-service", instance="v:9000"}
        values: 0+5460x30
      - series: dao_network_link_bytes_per_second{application="voting-service", instance="v:9000"}
        values: 100x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoNetworkBusy", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket, *page]
