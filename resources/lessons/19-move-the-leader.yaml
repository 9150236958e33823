# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (lookForLeader); Leader (lead).
title: {en: Replace the leader without a crash, zh: 不靠宕机更换 Leader}
group: {en: Exercises, zh: 练习}
about:
  en: Medium. Use only the network to choose the next leader.
  zh: 中等。只靠网络来决定下一任 Leader。
servers: 5
steps:
  - title: {en: Replace the leader without a crash, zh: 不靠宕机更换 Leader}
    draw: [states, epochs]
    setup: [start all]
    goals:
      - text:
          en: Make server 3 the leader.
          zh: 让服务器 3 成为 Leader。
        when: [3 is LEADING, 3 serves]
      - text:
          en: Let all five servers serve under server 3.
          zh: 让五台服务器都在服务器 3 的带领下工作。
        when: [3 is LEADING, 4 and 5 are FOLLOWING, all serve]
    hints:
      - en: Server 3 must have the largest ID on the side that has a quorum.
        zh: 在过半的那一边，服务器 3 的 ID 必须最大。
      - en: Servers need time to notice a partition, and to find each other again.
        zh: 服务器发现分区、重新找到彼此都需要时间，请等一等。
    allow: [split, heal]
    fewest: 2
    solution: [split 4 5, wait, heal all, wait]
    success:
      en: Servers that return follow the established leader, even if their IDs are larger.
      zh: 归队的服务器即使 ID 更大，也会跟随现任 Leader。
