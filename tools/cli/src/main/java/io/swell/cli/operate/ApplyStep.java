package io.swell.cli.operate;

import io.swell.node.management.view.ChangeView;

/**
 * One step of {@code swell apply}: the change of one deployment.
 *
 * @param method of HTTP: {@code PUT}, or {@code DELETE} to remove the deployment
 * @param body the new configuration as JSON; empty for none
 * @param judged the answer to its dry run
 */
record ApplyStep(String deployment, String method, String body, ChangeView judged) {

    boolean isChange() {
        return !judged.outcome().equals(ChangeView.UNCHANGED);
    }
}
