# The files for kubectl are what the chart renders with these values: `npm run render` writes them.
image: swell # kustomization.yaml replaces it
args: [node, --config, /etc/swell/application.conf]
existingSecret: swell-tokens
# kustomize cannot compute it from swell.longest-job, so it suits jobs of up to an hour.
terminationGracePeriodSeconds: 3750
