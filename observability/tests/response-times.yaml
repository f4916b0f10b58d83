# 100 requests per minute for five minutes; the series count those within each bucket.
rule_files:
  - ../rules/recording.yaml
  - ../rules/response-times.yaml
evaluation_interval: 1m
tests:
  - name: health, 96 of 100 within the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.05"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.1"}
        values: 0+96x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.2"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.5"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoHealthCheckSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: health, 10 of 100 beyond the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.05"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.1"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.2"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.5"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoHealthCheckSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}

  - name: health, 10 of 100 beyond the critical threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.05"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.1"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.2"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="0.5"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/health", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoHealthCheckSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - *ticket
          - &page {labels: '{severity="page"}', value: 1}

  - name: login, 96 of 100 within the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="0.2"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="0.5"}
        values: 0+96x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="1.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLoginSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: login, 10 of 100 beyond the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="0.2"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="0.5"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="1.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLoginSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket]

  - name: login, 10 of 100 beyond the critical threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="0.2"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="0.5"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="1.0"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/auth/login", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLoginSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket, *page]

  - name: proposal-list, 96 of 100 within the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="0.3"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="0.6"}
        values: 0+96x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="1.2"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoProposalListSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: proposal-list, 10 of 100 beyond the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="0.3"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="0.6"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="1.2"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoProposalListSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket]

  - name: proposal-list, 10 of 100 beyond the critical threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="0.3"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="0.6"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="1.2"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="GET", uri="/api/v1/proposals", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoProposalListSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket, *page]

  - name: vote, 96 of 100 within the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="0.4"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="0.8"}
        values: 0+96x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="1.6"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVoteSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: vote, 10 of 100 beyond the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="0.4"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="0.8"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="1.6"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVoteSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket]

  - name: vote, 10 of 100 beyond the critical threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="0.4"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="0.8"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="1.6"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="2.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="PUT", uri="/api/v1/proposals/*/ballot", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVoteSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket, *page]

  - name: upload, 96 of 100 within the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="2.0"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="5.0"}
        values: 0+96x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="10.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="20.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoUploadSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: upload, 10 of 100 beyond the warning threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="2.0"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="5.0"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="10.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="20.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoUploadSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket]

  - name: upload, 10 of 100 beyond the critical threshold
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="2.0"}
        values: 0+50x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="5.0"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="10.0"}
        values: 0+90x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="20.0"}
        values: 0+100x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="+Inf"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoUploadSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [*ticket, *page]

  - name: three phones on a slow line
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="10.0"}
        values: 0+1x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="20.0"}
        values: 0+3x20
      - series: http_server_requests_seconds_bucket{application="gateway", method="POST", uri="/api/v1/uploads", le="+Inf"}
        values: 0+3x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoUploadSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: []
