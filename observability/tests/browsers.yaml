# Series count views and errors per minute.
rule_files:
  - ../rules/recording.yaml
  - ../rules/browsers.yaml
evaluation_interval: 1m
tests:
  - name: 76 of 100 first pages appear within 2.5 s
    interval: 1m
    input_series:
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="2"}
        values: 0+38x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="2.5"}
        values: 0+76x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="4"}
        values: 0+100x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="+Inf"}
        values: 0+100x120
      - series: dao_browser_largest_paint_seconds_count{application="gateway", page="/"}
        values: 0+100x120
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoPagesAppearLate", alertstate="firing"})
        eval_time: 100m
        exp_samples: []

  - name: 74 of 100 first pages appear within 2.5 s
    interval: 1m
    input_series:
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="2"}
        values: 0+37x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="2.5"}
        values: 0+74x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="4"}
        values: 0+100x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="+Inf"}
        values: 0+100x120
      - series: dao_browser_largest_paint_seconds_count{application="gateway", page="/"}
        values: 0+100x120
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoPagesAppearLate", alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}

  - name: 18 slow first pages in an hour
    interval: 1m
    input_series:
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="2"}
        values: 0+0x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="2.5"}
        values: 0+0x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="4"}
        values: 0+0.3x120
      - series: dao_browser_largest_paint_seconds_bucket{application="gateway", page="/", le="+Inf"}
        values: 0+0.3x120
      - series: dao_browser_largest_paint_seconds_count{application="gateway", page="/"}
        values: 0+0.3x120
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoPagesAppearLate", alertstate="firing"})
        eval_time: 100m
        exp_samples: []

  - name: one error in a hundred pages
    interval: 1m
    input_series:
      - series: dao_browser_errors_total{application="gateway", kind="TypeError"}
        values: 0+1x120
      - series: dao_browser_views_total{application="gateway", page="/"}
        values: 0+100x120
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyBrowserErrors", alertstate="firing"})
        eval_time: 100m
        exp_samples: []

  - name: three errors in a hundred pages
    interval: 1m
    input_series:
      - series: dao_browser_errors_total{application="gateway", kind="TypeError"}
        values: 0+3x120
      - series: dao_browser_views_total{application="gateway", page="/"}
        values: 0+100x120
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyBrowserErrors", alertstate="firing"})
        eval_time: 100m
        exp_samples: [*ticket]

  - name: six errors in an hour
    interval: 1m
    input_series:
      - series: dao_browser_errors_total{application="gateway", kind="TypeError"}
        values: 0+0.1x120
      - series: dao_browser_views_total{application="gateway", page="/"}
        values: 0+1x120
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoManyBrowserErrors", alertstate="firing"})
        eval_time: 100m
        exp_samples: []
