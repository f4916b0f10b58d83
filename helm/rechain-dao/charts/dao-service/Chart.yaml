apiVersion: v2
name: dao-service
description: One service of the platform; the umbrella chart takes it once per service, under an alias.
type: application
# ./dao release replaces these by the version in pom.xml. "dev" is the tag of ./dao images.
version: 0.0.0-dev
appVersion: dev
kubeVersion: ">=1.30.0-0"
