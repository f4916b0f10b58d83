# Error budgets: 0.05 % of reads, 0.1 % of votes, 1 % of tallies. 100,000 requests of each kind every five minutes.
rule_files:
  - ../rules/slo.yaml
# Rarely evaluated, because each evaluation reads days and nothing changes within half an hour.
evaluation_interval: 30m
# The alerts come last, because they need the recorded values of the same evaluation.
group_eval_order: [dao-slo-budgets, dao-slo-read-availability, dao-slo-vote-ack, dao-slo-tally-freshness, dao-slo-alerts]
tests:
  - name: reads fail 3.5 times too often, for two days
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x576
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+175x576
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 2d1m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 2d1m
        exp_samples: []

  - name: reads fail 1.5 times too often, for four days
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x1152
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+75x1152
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetShrinks", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: [*ticket]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []

  - name: reads stay within their budget, for four days
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SUCCESS"}
        values: 0+100000x1152
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals/**", outcome="SERVER_ERROR"}
        values: 0+40x1152
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetShrinks", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []

  - name: votes fail 3.5 times too often, for two days
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SUCCESS"}
        values: 0+100000x576
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SERVER_ERROR"}
        values: 0+351x576
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 2d1m
        exp_samples: [*ticket]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 2d1m
        exp_samples: []

  - name: votes fail 1.5 times too often, for four days
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SUCCESS"}
        values: 0+100000x1152
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SERVER_ERROR"}
        values: 0+150x1152
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetShrinks", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: [*ticket]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []

  - name: votes stay within their budget, for four days
    interval: 5m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SUCCESS"}
        values: 0+100000x1152
      - series: http_server_requests_seconds_count{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", outcome="SERVER_ERROR"}
        values: 0+80x1152
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetShrinks", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []

  - name: tallies fail 3.5 times too often, for two days
    interval: 5m
    input_series:
      - series: dao_tally_age_seconds_bucket{application="voting-service", le="1.0"}
        values: 0+96500x576
      - series: dao_tally_age_seconds_count{application="voting-service"}
        values: 0+100000x576
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 2d1m
        exp_samples: [*ticket]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 2d1m
        exp_samples: []

  - name: tallies fail 1.5 times too often, for four days
    interval: 5m
    input_series:
      - series: dao_tally_age_seconds_bucket{application="voting-service", le="1.0"}
        values: 0+98500x1152
      - series: dao_tally_age_seconds_count{application="voting-service"}
        values: 0+100000x1152
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetShrinks", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: [*ticket]
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []

  - name: tallies stay within their budget, for four days
    interval: 5m
    input_series:
      - series: dao_tally_age_seconds_bucket{application="voting-service", le="1.0"}
        values: 0+99200x1152
      - series: dao_tally_age_seconds_count{application="voting-service"}
        values: 0+100000x1152
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsFast", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurns", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetBurnsSlowly", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertname="DaoErrorBudgetShrinks", alertstate="firing"})
        eval_time: 4d1m
        exp_samples: []
