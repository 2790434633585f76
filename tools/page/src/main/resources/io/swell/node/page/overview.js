// All deployments: a few numbers, then a row each. What needs attention comes first.

import { fill, h, say } from "./dom.js";
import { count, duration, number, percent, plural, unbroken } from "./format.js";
import { ask } from "./live.js";
import { draw, sparkline } from "./sparkline.js";

/** @typedef {import("./types.js").Row} Row */
/** @typedef {import("./types.js").Header} Header */

const STATES = {
  trouble: "Requests fail or are stuck, or replicas do not work or fit on no node",
  late: "Requests are late, or meet a bottleneck",
  held: "Scaled or paused manually",
  scaling: "Scaling",
  steady: "Steady",
  idle: "No replicas and no requests",
};

/** @type {Record<string, (row: Row) => boolean>} */
const FILTERS = {
  All: () => true,
  Attention: (row) => row.state === "trouble" || row.state === "late",
  Scaling: (row) => row.state === "scaling",
  Overridden: (row) => row.order !== null,
  Idle: (row) => row.state === "idle",
};

/** @type {{name: string, key: string, right?: boolean, value?: (row: Row) => number | string}[]} those without a value cannot be sorted by */
const COLUMNS = [
  { name: "Deployment", key: "name", value: (row) => row.name },
  { name: "Load, last hour", key: "past" },
  { name: "Requests/s", key: "rate", right: true, value: (row) => -row.rate },
  { name: "Ongoing", key: "ongoing", right: true, value: (row) => -row.ongoing },
  { name: "Late or failed", key: "late", right: true, value: (row) => -(row.late ?? -1) },
  { name: "Size", key: "replicas", right: true, value: (row) => -row.target },
  { name: "Why", key: "why", value: (row) => row.why },
];

/** Order of the list: problems, deployments with requests, those that only have replicas, and idle ones. */
const RANKS = { trouble: 0, late: 1, held: 2, scaling: 2, steady: 2, resting: 3, idle: 4 };

/** @param {Row} row */
export function rank(row) {
  const rests = RANKS[row.state] === RANKS.steady && row.rate === 0 && row.ongoing === 0;
  return RANKS[rests ? "resting" : row.state];
}

/** Shortest time between two orders of the rows: they could not be read if they moved with each change. */
const SORT_MILLIS = 5000;

/** Rows that may fit into a window. */
const FIRST = 25;

/** Rows in one element. After a change the browser lays out and paints the rows of that group, not thousands. */
const GROUP = 50;

/** Distance from the window up to which rows are drawn, so that none appears empty while the user scrolls. */
const NEAR_PIXELS = 400;

/** Names in one request; more could make its URL too long. */
const MOST_PASTS = 80;

/** A few numbers, large. */
export function band() {
  const parts = ["attention", "rate", "late", "replicas", "cost", "nodes"].map((name) => {
    const value = h("strong");
    const label = h("span");
    return { name, value, label, box: h("div", { class: name }, value, label) };
  });
  const element = h("section", { class: "band", "aria-label": "The cluster in numbers" }, ...parts.map((part) => part.box));
  const troubles = h("a", { class: "card pool-troubles", href: "#/nodes", role: "status", hidden: true });

  /** @param {string} name @param {string} value @param {string} label */
  function set(name, value, label) {
    const part = parts.find((each) => each.name === name);
    if (part) {
      say(part.value, value);
      say(part.label, label);
    }
  }

  /** @param {Header} header */
  function show({ at, cluster }) {
    if (cluster) {
      element.classList.toggle("troubled", cluster.attention > 0);
      troubles.hidden = cluster.poolTroubles.length === 0;
      say(troubles, cluster.poolTroubles.join("\n"));
      document.title = cluster.attention > 0 ? `(${cluster.attention}) Swell` : "Swell";
      set("attention", `${count(cluster.attention)} of ${count(cluster.deployments)}`, "need attention");
      set("rate", number(cluster.rate), "requests/s");
      set("late", percent(cluster.late), "late or failed in 5 min");
      if (cluster.onlyServers) {
        set("replicas", count(cluster.running), cluster.running === 1 ? "node serves" : "nodes serve");
      } else {
        set("replicas", `${count(cluster.running)} of ${count(cluster.target)}`, "replicas run");
      }
      const hour = Math.min(3600, (at - cluster.since) / 1000);
      set("cost", count(cluster.replicaSeconds), (cluster.onlyServers ? "node" : "replica") + "-seconds in " + (hour > 3500 ? "1 h" : duration(hour)));
      set("nodes", count(cluster.nodes), cluster.nodes === 1 ? "node in all" : "nodes in all");
    }
  }

  return { element, troubles, show };
}

/** The list. */
export function overview() {
  /** @type {Map<string, ReturnType<typeof lineOf>>} */
  const rows = new Map();
  let sortedBy = "attention";
  let filter = "All";
  let sortedMillis = 0;
  let pastMillis = 0;
  let stepMillis = 60_000;

  const numbers = band();
  const search = h("input", {
    type: "search",
    placeholder: "Search  /",
    "aria-label": "Search deployments",
    "aria-keyshortcuts": "/",
    oninput: () => arrange(),
  });
  const filters = Object.keys(FILTERS).map((name) => {
    const many = h("b");
    return { name, many, button: h("button", { "aria-pressed": name === filter, onclick: () => choose(name) }, name, " ", many) };
  });
  const heads = COLUMNS.map((column) =>
    column.value
      ? h("button", { role: "columnheader", class: column.key + (column.right ? " right" : ""), onclick: () => sort(column.key) }, column.name)
      : h("span", { role: "columnheader", class: column.key }, column.name),
  );
  const body = h("div");
  const nothing = h("p", { class: "nothing", hidden: true });
  const element = h(
    "div",
    { class: "overview" },
    numbers.element,
    numbers.troubles,
    h("div", { class: "tools" }, h("div", { class: "filters", role: "group", "aria-label": "Show" }, ...filters.map((each) => each.button)), search),
    h(
      "section",
      { class: "card list", role: "table", "aria-label": "Deployments" },
      h("div", { class: "row head", role: "row" }, ...heads),
      body,
      nothing,
    ),
  );

  const timer = setInterval(() => pastMillis === 0 && void drawPast(), 500); // for rows that came near the window
  addEventListener("scroll", drawNear, { passive: true });
  addEventListener("resize", drawNear);

  /** @param {string} name */
  function choose(name) {
    filter = name;
    for (const each of filters) {
      each.button.setAttribute("aria-pressed", String(each.name === name));
    }
    arrange();
  }

  /** @param {string} key */
  function sort(key) {
    sortedBy = sortedBy === key ? "attention" : key;
    heads.forEach((head, i) => {
      const isSorted = COLUMNS[i].key === sortedBy;
      if (COLUMNS[i].value) {
        head.setAttribute("aria-sort", isSorted ? (COLUMNS[i].right ? "descending" : "ascending") : "none");
      }
    });
    arrange();
  }

  function arrange() {
    sortedMillis = Date.now();
    const value = COLUMNS.find((column) => column.key === sortedBy)?.value ?? rank;
    const wanted = search.value.trim().toLowerCase();
    const order = [...rows.values()].sort((one, other) => {
      const a = value(one.row);
      const b = value(other.row);
      return a < b ? -1 : a > b ? 1 : one.row.name < other.row.name ? -1 : 1;
    });
    let shown = 0;
    for (const { row, element } of order) {
      const isShown = FILTERS[filter](row) && row.name.includes(wanted);
      element.hidden = !isShown;
      shown += isShown ? 1 : 0;
    }
    for (let first = 0; first < order.length; first += GROUP) {
      const group = body.children[first / GROUP] ?? body.appendChild(h("div", { role: "rowgroup" }));
      putFirst(group, order.slice(first, first + GROUP).map((line) => line.element));
    }
    nothing.hidden = shown > 0;
    say(nothing, rows.size === 0 ? "Nothing is deployed." : "No deployment matches.");
    search.placeholder = `Search ${plural(rows.size, "deployment")}  /`;
    drawNear();
  }

  /**
   * Draws the rows that came near the window. With an IntersectionObserver, the browser would look for thousands of rows
   * after each update, which takes longer than all the rest.
   */
  function drawNear() {
    const come = [];
    for (const line of rows.values()) {
      const { top, bottom } = line.element.getBoundingClientRect();
      const isNear = !line.element.hidden && bottom > -NEAR_PIXELS && top < innerHeight + NEAR_PIXELS;
      if (isNear && !line.isNear) {
        come.push(line);
      }
      line.isNear = isNear;
    }
    for (const line of come) {
      line.update();
      pastMillis = 0;
    }
  }

  /** Requests the history of the visible rows, at most once per step. */
  async function drawPast() {
    if (Date.now() - pastMillis < stepMillis || document.hidden) {
      return;
    }
    const names = [...rows.values()].filter((line) => line.isNear && !line.element.hidden).map((line) => line.row.name);
    if (names.length === 0) {
      return;
    }
    pastMillis = Date.now();
    try {
      const past = await ask("/page/past?names=" + names.slice(0, MOST_PASTS).join(","));
      if (past.lines.length > 0) {
        stepMillis = (past.seconds * 1000) / past.lines[0].load.length;
        say(heads[1], "Load, last " + (past.seconds >= 3600 ? "hour" : duration(past.seconds)));
      }
      for (const line of past.lines) {
        rows.get(line.name)?.drawPast(line);
      }
    } catch {
      // The next request follows soon, and the page shows that the connection is lost.
    }
  }

  /** @param {import("./types.js").News} news */
  function show(news) {
    if (!news.header?.at) {
      return;
    }
    numbers.show(news.header);
    if (news.all) {
      forgetOthers(new Set(news.rows.map((row) => row.name)));
    }
    if (rows.size > 0 || news.rows.length <= 2 * FIRST) {
      take(news.rows, news.all);
      return;
    }
    const order = [...news.rows].sort((one, other) => rank(one) - rank(other) || (one.name < other.name ? -1 : 1));
    take(order.slice(0, FIRST), true);
    // Draws the first rows before thousands of others below them.
    requestAnimationFrame(() =>
      setTimeout(() =>
        take(
          order.filter((row) => !rows.has(row.name)),
          true,
        ),
      ),
    );
  }

  /** @param {Set<string>} names of those there are */
  function forgetOthers(names) {
    for (const [name, line] of rows) {
      if (!names.has(name)) {
        line.element.remove();
        rows.delete(name);
      }
    }
  }

  /** @param {Row[]} latest @param {boolean} isAll whether the order may have changed */
  function take(latest, isAll) {
    let mayMove = isAll;
    for (const row of latest) {
      const known = rows.get(row.name);
      if (known) {
        if (rank(known.row) !== rank(row)) {
          known.element.remove(); // inserted again by arrange(), which would otherwise move all rows up to its new place
          mayMove = true;
        }
        mayMove ||= FILTERS[filter](known.row) !== FILTERS[filter](row);
        known.row = row;
        known.update();
      } else {
        const line = lineOf(row);
        rows.set(row.name, line);
        mayMove = true;
      }
    }
    for (const { name, many } of filters) {
      let sum = 0;
      rows.forEach(({ row }) => (sum += FILTERS[name](row) ? 1 : 0));
      say(many, sum > 0 ? count(sum) : "");
    }
    if (mayMove || (sortedBy !== "attention" && Date.now() - sortedMillis > SORT_MILLIS)) {
      arrange();
    }
    void drawPast();
  }

  return {
    element,
    url: "/page/overview",
    show,
    search,
    end() {
      clearInterval(timer);
      removeEventListener("scroll", drawNear);
      removeEventListener("resize", drawNear);
    },
  };
}

/**
 * Makes these the first children, and moves only those that are not in their place.
 *
 * @param {Element} parent
 * @param {Element[]} children
 */
function putFirst(parent, children) {
  let next = parent.firstElementChild;
  for (const child of children) {
    if (next === child) {
      next = next.nextElementSibling;
    } else {
      parent.insertBefore(child, next);
    }
  }
}

/**
 * A row of the list. Only rows near the window are drawn and updated; the others have only their name, for the search of
 * the browser.
 *
 * @param {Row} row
 */
function lineOf(row) {
  const element = h(
    "a",
    { class: "row", role: "row", href: "#/deployments/" + row.name, "data-name": row.name },
    h("span", { role: "cell" }, row.name),
  );
  /** @type {ReturnType<typeof cells> | null} */
  let drawn = null;

  const line = {
    row,
    element,
    isNear: false,
    update() {
      if (!line.isNear) {
        return;
      }
      if (!drawn) {
        drawn = cells(row.name);
        fill(element, ...drawn.elements);
      }
      if (element.dataset.state !== line.row.state) {
        element.dataset.state = line.row.state; // for the style
      }
      drawn.show(line.row);
    },
    /** @param {import("./types.js").Line} past */
    drawPast(past) {
      if (drawn) {
        draw(drawn.svg, past);
      }
    },
  };
  return line;
}

/** @param {string} name */
function cells(name) {
  const dot = h("i", { class: "dot", role: "img" });
  const title = h("span", { role: "cell", class: "name" }, dot, h("span", {}, name));
  const svg = sparkline();
  const past = h("span", { role: "cell", class: "past" }, svg);
  const rate = h("span", { role: "cell", class: "rate right" });
  const ongoing = h("span", { role: "cell", class: "ongoing right" });
  const late = h("span", { role: "cell", class: "late right" });
  const replicas = h("span", { role: "cell", class: "replicas right" });
  const why = h("span", { role: "cell", class: "why" });

  /** @param {Row} row */
  function show(row) {
    if (dot.dataset.state !== row.state) {
      dot.dataset.state = row.state;
      dot.title = STATES[row.state];
      dot.setAttribute("aria-label", STATES[row.state]);
    }
    say(rate, number(row.rate));
    say(ongoing, count(row.ongoing));
    ongoing.classList.toggle("bad", row.state === "late" && row.queued > row.ongoing - row.queued);
    const slow = `+${percent(row.unexplained)} slow`.replace(/ /g, "\u00a0");
    say(late, row.unmeasured ? "not measured" : percent(row.late) + (row.unexplained ? ` ${slow}` : ""));
    late.title = row.unexplained ? `${percent(row.unexplained)} are slow, and no known wait explains it` : (row.unmeasured ?? "");
    late.classList.toggle("bad", (row.state === "late" || row.state === "trouble") && (row.late ?? 0) + (row.unexplained ?? 0) > 0.01);
    say(replicas, row.server ? plural(row.replicas.running, "node") : `${count(row.replicas.running)} / ${count(row.target)}`);
    say(why, unbroken(row.summary));
    why.title = row.why;
  }
  return { elements: [title, past, rate, ongoing, late, replicas, why], svg, show };
}
