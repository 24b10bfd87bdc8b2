apiVersion: v2
name: vestibule
description: A virtual waiting room and a seat-booking engine in one replicated system
type: application
# Both versions are that of Cargo.toml.
version: 0.7.0
appVersion: "0.7.0"
kubeVersion: ">=1.29.0-0"
keywords: [tickets, waiting-room, raft]
annotations:
  artifacthub.io/license: Apache-2.0
