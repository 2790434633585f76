// The form that calls a deployment with JSON, and shows the response or the elements of a stream.
import { h, say } from "./dom.js";
import { duration } from "./format.js";
import { postCall } from "./live.js";

const TIMEOUTS = { default: "", "5 seconds": "5s", "5 minutes": "5m", "30 minutes": "30m" };

/** Characters of a response that are shown: the first ones, or the latest ones of a stream. */
const MOST_SHOWN = 100_000;

/** @param {string} name */
export function callForm(name) {
  let running = new AbortController();
  const method = h("input", { spellcheck: "false", autocapitalize: "off", placeholder: "only for a service" });
  const request = h("textarea", { rows: 7, required: true, spellcheck: "false", autocapitalize: "off", onkeydown: sendOnControlEnter });
  const timeout = h("select", {}, ...Object.entries(TIMEOUTS).map(([label, value]) => h("option", { value }, label)));
  const state = h("p", { class: "soft", role: "status" });
  const response = h("pre", { tabindex: 0 });
  const problem = h("p", { class: "problem", role: "alert" });
  const go = h("button", { class: "main", title: "Ctrl+Enter" }, "Send");
  const example = h("button", { type: "button", onclick: showExamples }, "Example");
  const form = h(
    "form",
    { onsubmit: send },
    h("h2", {}, "Call " + name),
    h("label", {}, "Method", method),
    h("label", {}, "Request, as JSON", request),
    h(
      "div",
      { class: "buttons" },
      h("label", {}, "Timeout", timeout),
      example,
      h("button", { type: "button", onclick: () => dialog.close() }, "Close"),
      go,
    ),
    h("div", {}, state, response, problem),
  );
  const dialog = h("dialog", { class: "call", onclose: () => running.abort() }, form);

  function open() {
    dialog.showModal();
    if (request.value === "") {
      void showExamples();
    }
  }

  async function showExamples() {
    const before = request.value;
    const answer = await exchange("example", "", "Asking a replica for an example …");
    if (answer) {
      if (request.value === before) {
        request.value = indented(answer.request);
      }
      say(state, "Example of a response");
    }
  }

  /** @param {SubmitEvent} event */
  async function send(event) {
    event.preventDefault();
    const began = performance.now();
    if (await exchange("call", request.value, "Waiting for the response …")) {
      say(state, "Response after " + duration((performance.now() - began) / 1000));
    }
  }

  /** @param {KeyboardEvent} event */
  function sendOnControlEnter(event) {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
      go.click();
    }
  }

  /**
   * Asks the node, and shows the response or the failure.
   *
   * @param {"call" | "example"} route
   * @param {string} body
   * @param {string} meanwhile shown until the answer arrives
   * @returns {Promise<{ request?: unknown, response: unknown } | null>} null if it failed
   */
  async function exchange(route, body, meanwhile) {
    running = new AbortController();
    go.disabled = example.disabled = true;
    say(state, meanwhile);
    say(response, "");
    say(problem, "");
    try {
      const query = new URLSearchParams(Object.entries({ method: method.value.trim(), timeout: timeout.value }).filter(([, it]) => it));
      const url = `/deployments/${encodeURIComponent(name)}/${route}?${query}`;
      let answer = { response: null };
      let elements = "";
      for await (const line of postCall(url, body, { signal: running.signal, reviver: keepDigits })) {
        if ("element" in line) {
          elements = (elements + JSON.stringify(line.element) + "\n").slice(-MOST_SHOWN);
          say(response, elements);
        } else {
          answer = line;
          const text = indented(line.response);
          say(response, text.length > MOST_SHOWN ? text.slice(0, MOST_SHOWN) + " …" : text);
        }
      }
      return answer;
    } catch (error) {
      say(state, "");
      if (!running.signal.aborted) {
        say(problem, error instanceof Error ? error.message : String(error));
      }
      return null;
    } finally {
      go.disabled = example.disabled = false;
    }
  }

  return { dialog, open };
}

/** @param {unknown} value */
function indented(value) {
  return JSON.stringify(value, null, 2);
}

/**
 * Keeps numbers as they were written, where the browser can: JavaScript would round a `long` above 2^53.
 *
 * @param {string} _key
 * @param {unknown} value
 * @param {{ source: string }} [context]
 */
function keepDigits(_key, value, context) {
  return typeof value === "number" && context ? /** @type {any} */ (JSON).rawJSON(context.source) : value;
}
