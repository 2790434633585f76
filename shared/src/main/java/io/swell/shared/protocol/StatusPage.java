package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;

/**
 * One page of the status, which fits a frame of Artery. Each page describes its own instant.
 *
 * @param status with the deployments and processes of this page; other values are in each page
 * @param next where the next page starts
 * @param last whether there is no other page
 */
@InternalApi
public record StatusPage(ClusterStatus status, Cursor next, boolean last) implements WireMessage {

    /**
     * The end of a page.
     *
     * @param deployment name of the last deployment, empty for none
     * @param processes number of processes so far; they follow all deployments
     */
    public record Cursor(String deployment, int processes) {

        public static final Cursor START = new Cursor("", 0);
    }
}
