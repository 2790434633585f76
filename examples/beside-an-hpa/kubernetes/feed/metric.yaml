- op: add
  path: /spec/metrics/-
  value:
    type: External
    external:
      metric:
        name: swell_nodes_wanted
        selector:
          matchLabels: { app: shop }
      target: { type: AverageValue, averageValue: "1" }
