# README.md describes the format.

limits: []
