// The data that the node sends: the records of io.swell.node.page.view.

/**
 * @typedef {object} Replicas
 * @property {number} running
 * @property {number} warming of those that run
 * @property {number} starting
 * @property {number} draining
 * @property {number} pending needed, but no node has room for them
 */

/**
 * @typedef {object} Order a manual order in force
 * @property {"paused" | "scaled"} kind
 * @property {number} replicas
 * @property {string | null} until
 */

/**
 * @typedef {object} Row one deployment in the list
 * @property {string} name
 * @property {"trouble" | "late" | "held" | "scaling" | "steady" | "idle"} state
 * @property {number} rate requests per second
 * @property {number} ongoing
 * @property {number} queued
 * @property {number} target
 * @property {Replicas} replicas
 * @property {number | null} late share of requests that waited too long or failed
 * @property {number | null} unexplained share of requests that are slow for no known reason
 * @property {string | null} unmeasured why waits are not measured
 * @property {Order | null} order
 * @property {string} why
 * @property {string} summary the same in short
 * @property {boolean} server whether its replicas are nodes
 */

/**
 * @typedef {object} Cluster all deployments together
 * @property {number} since
 * @property {number} deployments
 * @property {number} attention how many of them need attention
 * @property {number} rate
 * @property {number | null} late
 * @property {number} running
 * @property {number} target
 * @property {number} replicaSeconds
 * @property {number} nodes
 * @property {string[]} poolTroubles
 * @property {boolean} onlyServers whether all replicas are nodes
 */

/**
 * @typedef {object} Header how old a message is
 * @property {number} at milliseconds since 1970
 * @property {string | null} away why the data is old
 * @property {{address: string, since: number}} controller
 * @property {Cluster | null} cluster
 */

/** @typedef {{all: boolean, header: Header | null, rows: Row[]}} News */

/**
 * @typedef {object} Room of one resource on a node
 * @property {string} resource
 * @property {number} used
 * @property {number} all
 */

/**
 * @typedef {object} ClusterNode
 * @property {string} address
 * @property {string} state "up" without problems
 * @property {string[]} roles
 * @property {boolean} controls whether the controller runs there
 * @property {boolean} serves whether this page comes from there
 * @property {number | null} reportAge seconds since its last load report; null if it sends none
 * @property {number | null} replicas null if it runs none, or if no controller answers
 * @property {Room[]} room as declared
 * @property {{processors: number, cpu: number, usedUp: boolean, heapMib: number, maxHeapMib: number} | null} use as measured
 * @property {string[]} deployments
 */

/** @typedef {{id: string, address: string, state: string, replicas: number, used: number, why: string, retiring: string}} PoolNode */

/** @typedef {{nodes: number, left: number, stopped: boolean, why: string}} Roll */

/**
 * @typedef {object} Usage node-seconds of a pool, by what they were paid for
 * @property {number} seconds how long they have been counted
 * @property {number} peakNodes
 * @property {number} pricePerHour
 * @property {Record<string, number>} deployments
 * @property {number} spare
 * @property {number} starting
 * @property {number} draining
 * @property {number} unusable
 * @property {{nodeSeconds: number, price: number}} paid
 * @property {{nodeSeconds: number, price: number}} fixedFleet
 */

/**
 * @typedef {object} Pool
 * @property {string} name
 * @property {string} provider
 * @property {number} minNodes
 * @property {number} maxNodes
 * @property {number} count
 * @property {number} wanted
 * @property {number} startMillis
 * @property {string} managedBy
 * @property {PoolNode[]} nodes
 * @property {Usage} usage
 * @property {{stepSeconds: number, paid: number[], used: number[]}} timeline
 * @property {{version: string, revision: number}} [settings]
 * @property {Roll} [roll]
 * @property {string} [reason] its size in one sentence
 */

/** @typedef {{header: Header, nodes: ClusterNode[], pools: {pools: Pool[]} | null, indispensable: string[]}} Nodes */

/** @typedef {{name: string, load: (number | null)[], capacity: (number | null)[]}} Line */

/** @typedef {{at: string, desired: number | null, before: number, after: number, explanation: Explanation}} Decision */

/** @typedef {{code: string, headline: string, cause: string, summary: string}} Explanation */

/**
 * @typedef {object} Applied the latest configuration that an operator applied
 * @property {string} at
 * @property {"none" | "runs" | "passed" | "failed"} trial
 * @property {string} why
 */

/**
 * @typedef {object} Status
 * @property {Applied | null} applied
 * @property {string} name
 * @property {string} policy
 * @property {boolean} fixed
 * @property {string} health
 * @property {string} unit
 * @property {string} detail
 * @property {number} deadJobs
 * @property {number | null} oldestJobSeconds
 * @property {{cause: string, sentence: string} | null} lateness
 * @property {string | null} unmeasured
 * @property {{cures: {sentence: string}[]} | null} remedies
 * @property {{callers: Edge[], callees: Edge[]} | null} chain
 * @property {{diagnosis: string, cpuAdvice: string, sizing: {slots: number, cpu: number, reason: string, advice: string} | null} | null} performance
 * @property {number} ongoing
 * @property {number} queued
 * @property {number | null} desired
 * @property {number} target
 * @property {Replicas} observed
 * @property {string[]} hosts
 * @property {Order | null} order
 * @property {Explanation} explanation
 * @property {Decision[]} decisions
 * @property {Server | null} server
 */

/**
 * @typedef {object} Server
 * @property {number} nodes
 * @property {number} wanted
 * @property {boolean} advises whether something other than Swell sets the number of nodes
 * @property {{sentence: string, notes: string[], timeline: VerdictStep[]} | null} verdict
 */

/** @typedef {{at: number, seconds: number, ran: number, swell: number, late: number, swellLate: number, guessed: number}} VerdictStep */

/** @typedef {(number | null)[]} Column */

/**
 * @typedef {object} History
 * @property {number[]} at
 * @property {number} until
 * @property {Column} arrivals
 * @property {Column} late
 * @property {Column} failures
 * @property {Column} rejections
 * @property {Column} queued
 * @property {Column} working
 * @property {Column} target
 * @property {Column} running
 * @property {Column} starting
 * @property {Column} draining
 * @property {Column} [slots] of each replica; 0 where the controller did not say
 * @property {Column} [cpu]
 */

/** @typedef {{slots: number, cpu: number, promisedWait: number | null, autoscaling: Record<string, string>, policies: string[]}} Settings */

/** @typedef {{ low: number, high: number }} Range */

/**
 * @typedef {object} Advice the result of a search for better settings
 * @property {Played} present
 * @property {{ changes: Record<string, string>, estimate: Run, nodes: string }[]} suggestions best first
 * @property {{ changes: Record<string, string>, replicaSeconds: number, late: number }[]} tried
 */

/**
 * @typedef {object} Run the result of one configuration: the middle of several draws
 * @property {Range} replicaSecondsRange
 * @property {Range} lateRange
 * @property {number} replicaSeconds
 * @property {number} late
 * @property {number} waitP99
 * @property {number} peak
 * @property {number} changes
 * @property {number[]} replicas
 */

/**
 * @typedef {object} Played the result of a replay of the last hour
 * @property {number} seconds
 * @property {number} lateAfter
 * @property {number} ranReplicaSeconds
 * @property {number | null} ranLate null if it was not measured
 * @property {Run} configured
 * @property {Run} changed
 * @property {{ level: "good" | "rough" | "none", sentence: string }} trust
 * @property {number[]} at
 * @property {string} configuration
 * @property {string} nodes whether the change frees nodes; may be empty
 */

/**
 * @typedef {object} NotableRequest as its caller saw it
 * @property {string} id
 * @property {string} at
 * @property {number} tookSeconds the waiting included
 * @property {number} waitedSeconds
 * @property {string} caller address of a node
 * @property {string} [method]
 * @property {string} [traceId]
 * @property {string} [error]
 */

/**
 * @typedef {object} Waits how long requests waited that ended in this step
 * @property {string} at start of the step
 * @property {number} seconds its length
 * @property {number} p50Seconds
 * @property {number} p99Seconds
 */

/** @typedef {{header: Header, status: Status | null, state: Row["state"] | null, settings: Settings | null, history: History}} Detail */

/** @typedef {{deployment: string, callsPerSecond: number}} Edge */

export {};
