# README.md describes the format. Kafka's trade-offs are a condition of the properties, so there is no entry.
limits: []
