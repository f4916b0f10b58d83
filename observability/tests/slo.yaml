# Error budgets: 0.05 % of reads, 0.1 % of votes, 1 % of tallies. 100,000 requests of each kind every five minutes.
rule_files:
  - ../rules/slo.yaml
evaluation_interval: 5m
tests:
  - name: reads fail 15 times too often, for two hours
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x24
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+756x24
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - &page {labels: '{severity="page"}', value: 1}

  - name: reads fail 14 times too often, for two hours
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x24
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+705x24
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 2h
        exp_samples: []

  - name: reads fail 6.5 times too often, for eight hours
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x96
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+326x96
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 8h
        exp_samples: [*page]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 8h
        exp_samples: []

  - name: votes fail 15 times too often, for two hours
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SUCCESS"}
        values: 0+100000x24
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SERVER_ERROR"}
        values: 0+1523x24
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 2h
        exp_samples: [*page]

  - name: votes fail 14 times too often, for two hours
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SUCCESS"}
        values: 0+100000x24
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SERVER_ERROR"}
        values: 0+1420x24
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 2h
        exp_samples: []

  - name: votes fail 6.5 times too often, for eight hours
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SUCCESS"}
        values: 0+100000x96
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SERVER_ERROR"}
        values: 0+654x96
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 8h
        exp_samples: [*page]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 8h
        exp_samples: []

  - name: tallies fail 15 times too often, for two hours
    interval: 5m
    input_series:
      - series: dao_tally_age_seconds_bucket{application="voting-service", le="1.0"}
        values: 0+85000x24
      - series: dao_tally_age_seconds_count{application="voting-service"}
        values: 0+100000x24
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 2h
        exp_samples: [*page]

  - name: tallies fail 14 times too often, for two hours
    interval: 5m
    input_series:
      - series: dao_tally_age_seconds_bucket{application="voting-service", le="1.0"}
        values: 0+86000x24
      - series: dao_tally_age_seconds_count{application="voting-service"}
        values: 0+100000x24
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 2h
        exp_samples: []

  - name: tallies fail 6.5 times too often, for eight hours
    interval: 5m
    input_series:
      - series: dao_tally_age_seconds_bucket{application="voting-service", le="1.0"}
        values: 0+93500x96
      - series: dao_tally_age_seconds_count{application="voting-service"}
        values: 0+100000x96
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 8h
        exp_samples: [*page]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 8h
        exp_samples: []

  - name: reads failed often, but no longer do
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x40
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+3000x12 36000x28
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 1h
        exp_samples: [*page]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 1h20m
        exp_samples: []

  - name: one failure with few requests
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+10x24
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0x6 1x18
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 1h
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 1h
        exp_samples: []
