# Values for the chart prometheus-adapter, which passes the gauge on to the HPA.
rules:
  external:
    - seriesQuery: swell_nodes_wanted
      resources:
        overrides: { namespace: { resource: namespace } }
      metricsQuery: max(swell_nodes_wanted{<<.LabelMatchers>>} > 0)
