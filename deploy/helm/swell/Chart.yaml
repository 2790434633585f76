apiVersion: v2
name: swell
description: Runs an image with Swell in it as three controllers and pools of pods that Swell sizes.
type: application
version: 0.13.0
# From this version on, a Service sends connections to a terminating pod while it has no other.
kubeVersion: ">=1.28.0-0"
