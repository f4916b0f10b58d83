apiVersion: v2
name: rechain-dao
description: A governance platform whose every result can be checked.
type: application
# ./dao release replaces these by the version in pom.xml. "dev" is the tag of ./dao images.
version: 0.0.0-dev
appVersion: dev
# 1.30: the sleep action of preStop and matchLabelKeys of topology spread are on by default.
kubeVersion: ">=1.30.0-0"
keywords: [dao, governance, voting]
dependencies:
  - name: dao-service
    alias: user-service
    version: 0.0.0-dev
    repository: ""
  - name: dao-service
    alias: proposal-service
    version: 0.0.0-dev
    repository: ""
  - name: dao-service
    alias: voting-service
    version: 0.0.0-dev
    repository: ""
  - name: dao-service
    alias: notification-service
    version: 0.0.0-dev
    repository: ""
  - name: dao-service
    alias: media-service
    version: 0.0.0-dev
    repository: ""
  - name: dao-service
    alias: gateway
    version: 0.0.0-dev
    repository: ""
