# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Locks" and "Recoverable Errors and the GUID".
title: {en: A lock without a herd, zh: 没有羊群效应的锁}
group: {en: Building applications, zh: 构建应用}
about:
  en: Apache's lock recipe, in which clients take a number and get the lock in order.
  zh: Apache 推荐的加锁方法：客户端先取号，再按顺序获得锁。
servers: 3
steps:
  - title:
      en: To request the lock, client A creates an ephemeral sequential znode under /lock.
      zh: 客户端 A 想加锁，就在 /lock 下创建一个临时顺序节点。
    show: clients
    do: [start all, "A@1: create /lock", "A: create -e -s /lock/n-"]
    until: A receives n-0000000000
  - title:
      en: Clients B and C do the same, so their numbers form a queue.
      zh: 客户端 B 和 C 也照做，三个序号就排成了一队。
    show: clients
    do: ["B@2: create -e -s /lock/n-", "C@3: create -e -s /lock/n-"]
    until: [B receives n-0000000001, C receives n-0000000002]
  - title:
      en: Each client lists the children, and the lowest number holds the lock.
      zh: 每个客户端都列出子节点，序号最小的持有锁。
    show: clients
    do: ["A: ls /lock", "B: ls /lock", "C: ls /lock"]
    until: [A receives n-0000000000, B receives n-0000000001, C receives n-0000000002]
    holders: [A]
    labels:
      A: {en: holds the lock, zh: 持有锁}
      B: {en: waiting, zh: 等待中}
      C: {en: waiting, zh: 等待中}
  - title:
      en: Waking every waiting client for one free lock is called the herd effect.
      zh: 只空出一把锁，却唤醒所有等待者，这称为羊群效应。
    show: clients
    question:
      ask:
        en: To avoid the herd effect, which znode should client C watch?
        zh: 为了避免羊群效应，客户端 C 应该监听哪个节点？
      answers:
        - {en: "The parent, /lock", zh: 父节点 /lock}
        - {en: That of client A, zh: 客户端 A 的节点}
        - {en: That of client B, zh: 客户端 B 的节点}
      right: 3
      why:
        en: Client C cannot get the lock before client B, so nothing else concerns it.
        zh: 客户端 C 排在客户端 B 后面，只需要关心 B 的节点。
  - title:
      en: To avoid that, each waiting client watches only the znode before its own.
      zh: 为了避免这一点，每个等待者只监听排在自己前面的那个节点。
    show: clients
    do: ["B: stat -w /lock/n-0000000000", "C: stat -w /lock/n-0000000001"]
    until: [B receives cZxid, C receives cZxid]
    labels:
      B: {en: waiting for A, zh: 等待 A}
      C: {en: waiting for B, zh: 等待 B}
  - title:
      en: Client A releases the lock by deleting its znode, which notifies only client B.
      zh: 客户端 A 删除自己的节点来释放锁，只有客户端 B 收到通知。
    show: clients
    do: "A: delete /lock/n-0000000000"
    until: [B receives NodeDeleted /lock/n-0000000000, C receives nothing, 15 ms have passed]
    holders: []
    labels:
      A: {en: released the lock, zh: 已释放锁}
      B: {en: notified, zh: 收到通知}
  - title:
      en: Client B checks that its number is now the lowest, and holds the lock.
      zh: 客户端 B 再次列出子节点，看到自己的序号最小，才算拿到锁。
    show: clients
    do: "B: ls /lock"
    until: B receives [n-0000000001, n-0000000002]
    holders: [B]
    labels:
      B: {en: holds the lock, zh: 持有锁}
  - title:
      en: Client B releases the lock in turn, which notifies client C.
      zh: 客户端 B 用完后也释放锁，这回轮到客户端 C 收到通知。
    show: clients
    do: "B: delete /lock/n-0000000001"
    until: C receives NodeDeleted /lock/n-0000000001
    holders: []
    labels:
      B: {en: released the lock, zh: 已释放锁}
      C: {en: notified, zh: 收到通知}
  - title:
      en: Client C checks the list too, so the clients get the lock in order.
      zh: 客户端 C 也查看列表，拿到了锁：先来先得，十分公平。
    show: clients
    do: "C: ls /lock"
    until: C receives [n-0000000002]
    holders: [C]
    labels:
      C: {en: holds the lock, zh: 持有锁}
end: all serve
