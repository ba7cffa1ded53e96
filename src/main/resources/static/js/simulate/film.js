// A recording with the time that it takes to watch: a disk needs 0.1 ms, a suspicion seconds, and both are to be seen.
const SHORTEST = 130;
const LONGEST = 850;
const LOST_FOR = 900;

const lasts = (micros) => Math.min(LONGEST, SHORTEST + 170 * Math.log10(1 + micros / 60));

export function film(recording) {
  const { events, messages } = recording;
  const times = [0];
  for (let i = 1; i < events.length; i++) times.push(times[i - 1] + lasts(events[i].micros - events[i - 1].micros));
  const last = events.length - 1;

  // A moment is the number of an event and how far it is to the next one.
  const timeOf = (moment) => {
    const event = Math.floor(moment);
    return event >= last ? times[last] : times[event] + (moment - event) * (times[event + 1] - times[event]);
  };
  const momentOf = (time) => {
    let low = 0;
    let high = last;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (times[middle] <= time) low = middle;
      else high = middle - 1;
    }
    return low >= last ? last : low + (time - times[low]) / (times[low + 1] - times[low]);
  };

  // How far a message has got, from 0 to 1; one that gets lost stops half-way.
  const progress = (message, moment) => {
    const since = timeOf(moment) - times[message.sent];
    if (message.arrived < 0) return Math.min(0.5, since / LOST_FOR);
    return since / (times[message.arrived] - times[message.sent]);
  };
  // A visitor can lose a message long after it was sent. Replays of older releases lack the field.
  const lostAt = ({ sent, dropped = -1 }) => Math.max(sent, dropped);
  const underWay = (event) =>
    messages.filter((message) => message.sent <= event && (message.arrived < 0 ? times[event] - times[lostAt(message)] < LOST_FOR : message.arrived > event));

  const senders = new Map(recording.told.requests.flatMap(({ question, answer, client }) => [[messages[question], client], [messages[answer], client]]));
  const clients = [...new Set(senders.values())].filter(Boolean);
  const clientOf = (message) => senders.get(message) ?? "";

  // The notes of real nodes also name nodes that had left before the recording began.
  const takesPart = (node) => events.some(({ states }) => recording.states[states[node]].condition !== "absent") || messages.some(({ from, to }) => from === node || to === node);
  const participants = [...recording.nodes.keys()].filter(takesPart);

  return { ...recording, participants, clients, clientOf, last, timeOf, momentOf, progress, underWay };
}
