package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What limits the requests that one host begins for one deployment.
 *
 * @param longJobs requests that have been computing for long
 * @param spreadsJobs whether the host begins no more of those than it has cores
 * @param heapLimit the most requests that its heap lets run at a time; 0 while that holds none back
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record GateState(int longJobs, boolean spreadsJobs, int heapLimit) {

    public static final GateState OPEN = new GateState(0, false, 0);
}
