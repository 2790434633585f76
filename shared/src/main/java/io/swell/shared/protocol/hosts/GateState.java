package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What limits the requests that one host begins for one deployment.
 *
 * @param longJobs requests that have been computing for long
 * @param jobsPerCore how many of those the host lets share a core; 0 for any number
 * @param heapLimit the most requests that its heap lets run at a time; 0 while that holds none back
 * @param heapRoom the requests like the latest ones that its heap would hold; 0 for very many
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record GateState(int longJobs, int jobsPerCore, int heapLimit, int heapRoom) {

    public static final GateState OPEN = new GateState(0, 0, 0, 0);
}
