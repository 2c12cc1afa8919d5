# README.md describes the format.

[]
