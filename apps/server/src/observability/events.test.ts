import { parseUrls } from '@kontiki/daemon/flags';
import { rpc } from '@kontiki/proto';
import { type LogFields, type Logger, noopLogger } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { logAlarm, logAuthentication, logMembers, logServing, raftLog } from './events.js';

/** Lines as `message`, and with their fields where a test looks at these. */
function listening(): { readonly logger: Logger; readonly lines: (readonly [string, LogFields | undefined])[] } {
  const lines: (readonly [string, LogFields | undefined])[] = [];
  return { logger: { ...noopLogger, info: (message, fields) => void lines.push([message, fields]) }, lines };
}

function urls(text: string) {
  const parsed = parseUrls(text);
  if ('problem' in parsed) throw new Error(parsed.problem);
  return parsed.value;
}

describe('log lines of etcd', () => {
  it('are written for elections', () => {
    const { logger, lines } = listening();
    const log = raftLog(0xan, logger);
    log({ role: 'follower', term: 1, leader: 0n });
    log({ role: 'preCandidate', term: 1, leader: 0n });
    log({ role: 'candidate', term: 2, leader: 0n });
    log({ role: 'leader', term: 2, leader: 0xan });
    log({ role: 'follower', term: 3, leader: 0xbn });
    log({ role: 'follower', term: 3, leader: 0n });
    expect(lines.map(([message]) => message)).toEqual([
      'a became follower at term 1',
      'a became pre-candidate at term 1',
      'a became candidate at term 2',
      'a became leader at term 2',
      'raft.node: a elected leader a at term 2',
      'a became follower at term 3',
      'raft.node: a changed leader from a to b at term 3',
      'raft.node: a lost leader b at term 3',
    ]);
  });

  it('are written for membership changes', () => {
    const { logger, lines } = listening();
    let change = (): void => {};
    let members = [{ id: 1n, peerUrls: ['http://a:1'], isLearner: false }];
    const membership = {
      clusterId: 0xcn,
      list: () => members,
      onChange(listener: () => void) {
        change = listener;
      },
    };
    logMembers(membership, 1n, logger);
    const become = (...next: typeof members): void => {
      members = next;
      change();
    };
    const [first, learner] = [members[0]!, { id: 2n, peerUrls: ['http://b:1'], isLearner: true }];
    become(first, learner);
    become(first, learner);
    become(first, { ...learner, peerUrls: ['http://b:2'] });
    become(first, { ...learner, peerUrls: ['http://b:2'], isLearner: false });
    become(first);
    expect(lines.map(([message]) => message)).toEqual([
      'recovered/added member from store',
      'added member',
      'updated member',
      'promote member',
      'removed member',
    ]);
    expect(lines[1]![1]).toEqual({
      'cluster-id': 'c',
      'local-member-id': '1',
      'added-peer-id': '2',
      'added-peer-peer-urls': ['http://b:1'],
      'added-peer-is-learner': true,
    });
  });

  it('are written for alarms', () => {
    const { logger, lines } = listening();
    const warnings: unknown[] = [];
    const both = { ...logger, warn: (...line: unknown[]) => void warnings.push(line) };
    const alarm = { memberID: 0xan, alarm: rpc.AlarmType.NOSPACE };
    logAlarm(alarm, true, both);
    logAlarm(alarm, false, both);
    const fields = { alarm: 'NOSPACE', 'member-id': 'a' };
    const effect = 'writes are rejected until there is space again';
    expect(warnings).toEqual([['an alarm is active', { ...fields, effect }]]);
    expect(lines).toEqual([['an alarm has ended', fields]]);
  });

  it('are written once for each change of authentication', () => {
    const { logger, lines } = listening();
    let change = (): void => {};
    const auth = {
      enabled: false,
      onChange(listener: () => void) {
        change = listener;
      },
    };
    logAuthentication(auth, logger);
    for (const enabled of [false, true, true, false]) {
      auth.enabled = enabled;
      change();
    }
    expect(lines.map(([message]) => message)).toEqual(['enabled authentication', 'disabled authentication']);
  });

  it('are written for every address', () => {
    const { logger, lines } = listening();
    const none = { corsOrigins: undefined, hostWhitelist: undefined, jsonGateway: true };
    logServing(
      {
        ...none,
        clientUrls: urls('http://10.0.0.1:1,https://10.0.0.1:2'),
        clientHttpUrls: [],
        peerUrls: urls('http://10.0.0.1:3'),
        metricsUrls: urls('http://10.0.0.1:4'),
      },
      logger,
    );
    expect(lines).toEqual([
      [
        'serving client traffic insecurely; this is strongly discouraged!',
        { traffic: 'grpc+http', address: '10.0.0.1:1' },
      ],
      ['serving client traffic securely', { traffic: 'grpc+http', address: '10.0.0.1:2' }],
      ['serving peer traffic', { address: '10.0.0.1:3' }],
      ['serving metrics', { address: 'http://10.0.0.1:4' }],
    ]);
  });
});
