# Series count successful and failed requests per minute.
rule_files:
  - ../rules/recording.yaml
  - ../rules/errors.yaml
evaluation_interval: 1m
tests:
  - name: nine errors in ten thousand
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+9991x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="500", outcome="SERVER_ERROR"}
        values: 0+9x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyErrors", alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: two errors in a thousand
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+9980x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="500", outcome="SERVER_ERROR"}
        values: 0+20x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyErrors", alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}
      - expr: count by (severity) (ALERTS{alertname="DaoManyTimeouts", alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: two errors in a hundred
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+9800x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="500", outcome="SERVER_ERROR"}
        values: 0+200x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyErrors", alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - *ticket
          - &page {labels: '{severity="page"}', value: 1}

  - name: one error among six requests a minute
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+5x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="500", outcome="SERVER_ERROR"}
        values: 0+1x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyErrors", alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: nine time-outs in ten thousand
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+9991x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="504", outcome="SERVER_ERROR"}
        values: 0+9x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyTimeouts", alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: two time-outs in a thousand
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+9980x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="504", outcome="SERVER_ERROR"}
        values: 0+20x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyTimeouts", alertstate="firing"})
        eval_time: 25m
        exp_samples: [*ticket]

  - name: two time-outs in a hundred
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="200", outcome="SUCCESS"}
        values: 0+9800x30
      - series: http_server_requests_seconds_count{application="gateway", method="GET", uri="/api/v1/proposals", status="504", outcome="SERVER_ERROR"}
        values: 0+200x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyTimeouts", alertstate="firing"})
        eval_time: 25m
        exp_samples: [*ticket, *page]

  - name: violated constraints do not count
    interval: 1m
    input_series:
      - series: dao_database_errors_total{application="voting-service", database="primary", error="constraint"}
        values: 0+600x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDatabaseErrors", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: a lost connection every five seconds
    interval: 1m
    input_series:
      - series: dao_database_errors_total{application="voting-service", database="primary", error="connection"}
        values: 0+12x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDatabaseErrors", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket]

  - name: three time-outs a second
    interval: 1m
    input_series:
      - series: dao_database_errors_total{application="voting-service", database="primary", error="timeout"}
        values: 0+180x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDatabaseErrors", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket, *page]
