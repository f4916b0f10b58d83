# For each performance limit: a value that is just acceptable, a warning and a critical value.
rule_files:
  - ../rules/recording.yaml
  - ../rules/throughput.yaml
evaluation_interval: 1m
tests:
  - name: 500 of 1000 expected requests per second
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", instance="g:9000"}
        values: 0+30000x40
      - series: dao_expected_requests_per_second{application="gateway", instance="g:9000"}
        values: 1000x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewRequests", alertstate="firing"})
        eval_time: 40m
        exp_samples: []

  - name: 499 of 1000 expected requests per second
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", instance="g:9000"}
        values: 0+29940x40
      - series: dao_expected_requests_per_second{application="gateway", instance="g:9000"}
        values: 1000x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewRequests", alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}

  - name: 99 of 1000 expected requests per second
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", instance="g:9000"}
        values: 0+5940x40
      - series: dao_expected_requests_per_second{application="gateway", instance="g:9000"}
        values: 1000x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewRequests", alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - *ticket
          - &page {labels: '{severity="page"}', value: 1}

  - name: one request per second without an expected rate
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", instance="g:9000"}
        values: 0+60x40
      - series: dao_expected_requests_per_second{application="gateway", instance="g:9000"}
        values: 0x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewRequests", alertstate="firing"})
        eval_time: 40m
        exp_samples: []

  - name: 2500 of 5000 expected users
    interval: 1m
    input_series:
      - series: dao_gateway_users{application="gateway", instance="g:9000"}
        values: 2490x40
      - series: dao_gateway_users{application="gateway", instance="h:9000"}
        values: 10x40
      - series: dao_expected_users{application="gateway", instance="g:9000"}
        values: 5000x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewUsers", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: 2499 of 5000 expected users
    interval: 1m
    input_series:
      - series: dao_gateway_users{application="gateway", instance="g:9000"}
        values: 2489x40
      - series: dao_gateway_users{application="gateway", instance="h:9000"}
        values: 10x40
      - series: dao_expected_users{application="gateway", instance="g:9000"}
        values: 5000x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewUsers", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket]

  - name: 499 of 5000 expected users
    interval: 1m
    input_series:
      - series: dao_gateway_users{application="gateway", instance="g:9000"}
        values: 489x40
      - series: dao_gateway_users{application="gateway", instance="h:9000"}
        values: 10x40
      - series: dao_expected_users{application="gateway", instance="g:9000"}
        values: 5000x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewUsers", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket, *page]

  - name: few users without an expected number
    interval: 1m
    input_series:
      - series: dao_gateway_users{application="gateway", instance="g:9000"}
        values: 5x40
      - series: dao_gateway_users{application="gateway", instance="h:9000"}
        values: 10x40
      - series: dao_expected_users{application="gateway", instance="g:9000"}
        values: 0x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewUsers", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: 150 connections
    interval: 1m
    input_series:
      - series: agroal_active_count{application="voting-service", datasource="default"}
        values: 50x20
      - series: agroal_available_count{application="voting-service", datasource="default"}
        values: 100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyDatabaseConnections", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: 151 connections
    interval: 1m
    input_series:
      - series: agroal_active_count{application="voting-service", datasource="default"}
        values: 50x20
      - series: agroal_available_count{application="voting-service", datasource="default"}
        values: 101x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyDatabaseConnections", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket]

  - name: 201 connections
    interval: 1m
    input_series:
      - series: agroal_active_count{application="voting-service", datasource="default"}
        values: 50x20
      - series: agroal_available_count{application="voting-service", datasource="default"}
        values: 151x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyDatabaseConnections", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket, *page]

  - name: 81 % hits
    interval: 1m
    input_series:
      - series: dao_cache_get_seconds_count{application="proposal-service", cache="proposals", outcome="hit"}
        values: 0+1000x40
      - series: dao_cache_load_seconds_count{application="proposal-service", cache="proposals"}
        values: 0+190x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewCacheHits", alertstate="firing"})
        eval_time: 35m
        exp_samples: []

  - name: 79 % hits
    interval: 1m
    input_series:
      - series: dao_cache_get_seconds_count{application="proposal-service", cache="proposals", outcome="hit"}
        values: 0+1000x40
      - series: dao_cache_load_seconds_count{application="proposal-service", cache="proposals"}
        values: 0+210x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewCacheHits", alertstate="firing"})
        eval_time: 35m
        exp_samples: [*ticket]

  - name: 69 % hits
    interval: 1m
    input_series:
      - series: dao_cache_get_seconds_count{application="proposal-service", cache="proposals", outcome="hit"}
        values: 0+1000x40
      - series: dao_cache_load_seconds_count{application="proposal-service", cache="proposals"}
        values: 0+310x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewCacheHits", alertstate="firing"})
        eval_time: 35m
        exp_samples: [*ticket, *page]

  - name: no hits of a few lookups
    interval: 1m
    input_series:
      - series: dao_cache_get_seconds_count{application="proposal-service", cache="proposals", outcome="hit"}
        values: 0+10x40
      - series: dao_cache_load_seconds_count{application="proposal-service", cache="proposals"}
        values: 0+10x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFewCacheHits", alertstate="firing"})
        eval_time: 35m
        exp_samples: []
