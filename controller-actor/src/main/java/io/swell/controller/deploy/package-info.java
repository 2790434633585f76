/**
 * Takes operators' changes: overrides, applied settings, canaries, rolls and drains. Read
 * {@link io.swell.controller.deploy.OperatorRequests} first, then {@code Deployer}. A canary's command is repeated until a process's reports confirm
 * it. After 15 s without a controller, its replicas get no calls. Internal.
 */
@NullMarked
package io.swell.controller.deploy;

import org.jspecify.annotations.NullMarked;
