// A client for Mini Dynamo with failover, sessions and carts, for Node.js 26 or newer. Copy it into your program.
// docs/applications.md shows how to use it.

/** A failure of one node, after which another node may succeed. */
class Unavailable extends Error {
  /** `unanswered` says that the request may still be waiting at the node. */
  constructor(message, unanswered) {
    super(message);
    this.unanswered = unanswered;
  }
}

const JSON_TYPE = { "Content-Type": "application/json" };

export class Client {
  #nodes;
  #timeout;
  #sessionSeconds;
  #headers;

  /** The index of the node that succeeded last. Requests begin there, so that they avoid a node that has failed. */
  #current = 0;

  /**
   * @param {string[]} nodes URLs such as "http://localhost:9001"
   * @param {object} [options]
   * @param {number} [options.timeout] the milliseconds that a node may take for a request
   * @param {number} [options.sessionSeconds] the time after which a session expires, unless it is renewed
   * @param {object} [options.headers] headers for every request, such as Authorization
   */
  constructor(nodes, { timeout = 2000, sessionSeconds = 1800, headers = {} } = {}) {
    this.#nodes = nodes;
    this.#timeout = timeout;
    this.#sessionSeconds = sessionSeconds;
    this.#headers = headers;
  }

  // ---- Ordinary keys. A query has parameters of the HTTP API, such as { w: 1, ttl: 60 }.

  /** Returns the value of a key as text, or undefined if the key has none. */
  async get(key, query) {
    const { status, text } = await this.#failOver((node) => this.#send(node, { ...query, key }, {}, [404]));
    return status === 404 ? undefined : text;
  }

  put(key, body, query) {
    return this.#write({ ...query, key }, { method: "PUT", body });
  }

  delete(key, query) {
    return this.#write({ ...query, key }, { method: "DELETE" });
  }

  /** Writes with a deadline, so that an attempt that waits at a paused node cannot overwrite a later write. */
  #write(query, request) {
    return this.#failOver(async (node) => {
      const now = Number((await this.#send(node, null, { method: "OPTIONS" })).headers.get("Dynamo-Time"));
      const safeAt = performance.now() + this.#timeout + 500; // a node's clock may be 500 ms ahead of the others
      try {
        await this.#send(node, query, { ...request, headers: { "Dynamo-Deadline": now + this.#timeout } });
      } catch (error) {
        if (error.unanswered) await new Promise((resolve) => setTimeout(resolve, Math.max(0, safeAt - performance.now())));
        throw error;
      }
    });
  }

  // ---- Sessions. Every write has a condition, so that a renewal cannot bring a session back after a logout.

  /** Stores a new session, and returns its id. */
  logIn(data) {
    return this.#failOver(async (node) => {
      // A failed attempt can take effect later, even after a logout. With a new id, it creates a session that no user knows.
      const id = crypto.randomUUID();
      await this.#writeSession(node, id, JSON.stringify(data), { "If-None-Match": "*" });
      return id;
    });
  }

  /** Returns the data of a session, or undefined if it has ended. Renews the session in the last third of its time. */
  findSession(id) {
    return this.#failOver(async (node) => {
      const { status, headers, text } = await this.#send(node, sessionQuery(id), {}, [404]);
      if (status === 404) return undefined;
      if (headers.get("Dynamo-Expires") - Date.now() < (this.#sessionSeconds * 1000) / 3) {
        // If the renewal fails, the next request tries again.
        await this.#writeSession(node, id, text, { "If-Match": headers.get("ETag") }).catch(() => {});
      }
      return JSON.parse(text);
    });
  }

  /** Ends a session. If it throws, the session may still be valid. */
  async logOut(id) {
    await this.#failOver((node) => this.#send(node, sessionQuery(id), { method: "DELETE", headers: { "If-Match": "*" } }, [412]));
  }

  #writeSession(node, id, body, condition) {
    const query = { ...sessionQuery(id), ttl: this.#sessionSeconds };
    return this.#send(node, query, { method: "PUT", body, headers: { ...JSON_TYPE, ...condition } });
  }

  // ---- Carts. merge() makes one value of a list of values. Its result must not depend on their order, or on duplicates.

  /** Returns the merged values of a cart. */
  async readCart(key, merge, query) {
    return merge((await this.#failOver((node) => this.#readSiblings(node, { ...query, key }))).values);
  }

  /** Merges a change into a cart. A failed attempt may leave a sibling, which the next update merges too. */
  updateCart(key, merge, change, query) {
    return this.#failOver(async (node) => {
      const { context, values } = await this.#readSiblings(node, { ...query, key });
      const body = JSON.stringify(merge([...values, change]));
      await this.#send(node, { ...query, key }, { method: "PUT", body, headers: { ...JSON_TYPE, "Dynamo-Context": context } });
      if (!context) await this.#readSiblings(node, { ...query, key }); // checks that a new key is a cart
    });
  }

  async #readSiblings(node, query) {
    const { status, headers, text } = await this.#send(node, query, {}, [300, 404]);
    const context = headers.get("Dynamo-Context") ?? "";
    if (status === 404) return { context, values: [] };
    if (!context) throw new Error(`${query.key} has no prefix of the setting siblings`);
    const texts = status === 300 ? JSON.parse(text).values.map(textOf) : [text];
    return { context, values: texts.map((value) => JSON.parse(value)) };
  }

  // ---- Failover

  /** Calls attempt() with one node after another, until it succeeds. If no node is left, a write may or may not take effect. */
  async #failOver(attempt) {
    const first = this.#current;
    const failures = [];
    for (let turn = 0; turn < this.#nodes.length; turn++) {
      const index = (first + turn) % this.#nodes.length;
      try {
        const result = await attempt(this.#nodes[index]);
        this.#current = index;
        return result;
      } catch (error) {
        if (!(error instanceof Unavailable)) throw error;
        failures.push(error);
      }
    }
    throw new AggregateError(failures, `Every node has failed. ${failures.map(({ message }) => message).join(" ")}`);
  }

  /** Sends one request. Throws unless the status is 2xx or one of those that the caller expects. */
  async #send(node, query, request, expected = []) {
    const url = query ? `${node}/kv?${new URLSearchParams({ timeout: this.#timeout, ...query })}` : `${node}/kv`;
    const signal = AbortSignal.timeout(this.#timeout + 1000); // later than the node's own 503
    let response, text;
    try {
      response = await fetch(url, { ...request, headers: { ...this.#headers, ...request.headers }, signal });
      text = await response.text();
    } catch (error) {
      throw new Unavailable(`${node} does not respond (${error.message}).`, true);
    }
    const { ok, status, headers } = response;
    if (ok || expected.includes(status)) return { status, headers, text };
    const message = `${node} responds with ${status}: ${text}`;
    throw status < 500 ? new Error(message) : new Unavailable(message, status === 502 || status === 504);
  }
}

const sessionQuery = (id) => ({ key: `session/${id}`, mode: "strict" });

const textOf = ({ value, valueBase64 }) => value ?? new TextDecoder().decode(Uint8Array.fromBase64(valueBase64));
