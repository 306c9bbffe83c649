
const leaders = moment => moment.frame.claims.filter(it => it.leads);
const newestLeader = moment => leaders(moment).reduce((one, other) => one.term > other.term ? one : other).member;
const answered = moment => moment.requests.every(it => it.answeredBy !== null);

/**
 * What the reader is told, and what happens at the button. Time then goes on until something is to
 * be seen, or until nothing happens any more. A text that names the winner of an election is a
 * function of the two clusters' states.
 */
const TOUR = [
  {
    text: "Three members keep the same log, and member 2 is the leader. It tells a client “written” once the entry is committed: stored by a majority, two of three.",
    label: "Write a value", press: "write", until: () => false,
  },
  {
    text: "Both clusters now grow to five members. Members 3 and 4 join as learners: they copy the log but cannot vote yet.",
    label: "Grow to 5 members", press: "scale 5",
    until: moment => leaders(moment).some(it => it.majorities.some(one => one.voters.length === 5)),
  },
  {
    text: "Member 2 has just added the new list of voters to its log; nobody else has it yet. A member uses a list as soon as it is in its log, even while dashed (not yet committed). What if the network breaks now?",
    label: "✂ Cut 0 1 | 2 3 4", press: "cut 2", until: () => true,
  },
  {
    text: "Without joint consensus, member 2 needs only a majority of the new list: three of five. With it, member 2 also needs a majority of the old list, but is cut off from 0 and 1.",
    label: "Write on both sides of the cut", press: "write",
    until: moment => leaders(moment).length > 1 && answered(moment),
  },
  {
    text: "Members 0 and 1 never saw the new list. As two of the old three, they elected their own leader. Without joint consensus, both sides answered “written”. With it, member 2 could not commit c and stepped down; its client is still waiting.",
    label: "Read on both sides of the cut", press: "read", until: answered,
  },
  {
    text: (_, safe) => `Without joint consensus, one client reads b and the other reads c. With it, only member ${newestLeader(safe)} answers, and the clients on the other side keep waiting. Which value survives when the network heals?`,
    label: "Heal the network", press: "cut", until: () => false,
  },
];

const END = unsafe => `Member ${newestLeader(unsafe)} has the higher term, so its log wins and b survives. Without joint consensus, c is lost although it was acknowledged. With it, the waiting client retried, and c was committed after b. Why is that safe? Until “old\u00a0+\u00a0new” is committed, each side needs a majority of the old list. Two such majorities would share a member, but no member is on both sides of a cut, so at most one side can commit. Now try it yourself.`;

const FREE = "Try it yourself. To see what joint consensus is for, grow to five members, click the first blue mark on the timeline, and cut the network between members 1 and 2.";
