// Exercises the Node.js client etcd3: node etcd3-tour.cjs URL
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { test } = require("node:test");
const { Etcd3, EtcdLockFailedError } = require("etcd3");

function step(name, body) {
  test(name, { timeout: 120_000 }, async (context) => {
    const client = new Etcd3({ hosts: process.argv[2] });
    context.after(() => client.close());
    await body(client.namespace(`${name}/`));
  });
}

step("keys are sorted by value", async (store) => {
  await store.put("a").value("2");
  await store.put("b").value("1");
  assert.deepEqual(await store.getAll().sort("Value", "Ascend").keys(), ["b", "a"]);
});

step("concurrent transactions lose no increment", async (store) => {
  const increment = () =>
    store.stm({ retries: 20 }).transact(async (tx) => tx.put("n").value((await tx.get("n").number()) + 1));
  await Promise.all(Array.from({ length: 5 }, increment));
  assert.equal(await store.get("n").number(), 5);
});

step("a watch sees a lease expire", async (store) => {
  const watch = await store.watch().key("k").withPreviousKV().create();
  const deleted = once(watch, "delete");
  await store.lease(5, { autoKeepAlive: false }).put("k").value("v");
  const [, previous] = await deleted;
  assert.equal(previous.value.toString(), "v");
  await watch.cancel();
});

step("a lock has one owner", async (store) => {
  await store.lock("l").do(() => assert.rejects(store.lock("l").acquire(), EtcdLockFailedError));
  assert.equal(await store.lock("l").do(() => "free again"), "free again");
});

step("the next candidate wins when the first resigns", async (store) => {
  const election = store.election("e");
  const first = await election.campaign("first").wait();
  const second = election.campaign("second");
  await Promise.all([second.wait(), first.resign()]);
  assert.deepEqual(Object.values(await store.getAll().strings()), ["second"]);
  await second.resign();
});
