/**
 * Labs and graders of other authors import these names. So each name must continue to exist, even if something has been
 * renamed.
 */
import { expect, test } from 'vitest'
import * as kit from './index.ts'

// The type checker reports a type that is missing.
export type {
  AddressChange,
  Answer,
  ApiStretch,
  AppProbe,
  AppSample,
  AutoscalerChange,
  Bounds,
  BrokenLab,
  Check,
  Details,
  Director,
  Done,
  EndedLeader,
  EndpointsChange,
  EtcdLeader,
  EtcdStretch,
  Expectation,
  Fault,
  FaultSpan,
  Finding,
  GradeOptions,
  GradedTask,
  Grader,
  GraderContext,
  GradingMemory,
  GradingSession,
  GradingSessionOptions,
  Held,
  History,
  HistoryOptions,
  Holding,
  Interval,
  Invariant,
  LabSpec,
  LabTimers,
  Labs,
  LeaderEnd,
  Leadership,
  LeaseHolder,
  ListedMember,
  LiveQuery,
  LoadedLab,
  MemberListStretch,
  ModeMemory,
  Moment,
  NodeChange,
  Note,
  Observed,
  Outage,
  PdbChange,
  PodFilter,
  PodLife,
  RecorderWrites,
  Restore,
  RotationChange,
  Run,
  RunContext,
  Sample,
  SetupContext,
  Since,
  StartReply,
  Step,
  TaskCheck,
  TaskSpec,
  Timeline,
  UnitVerb,
  Vacancy,
  Verdict,
  WebhookChange,
  Which,
  WorkloadChange,
} from './index.ts'

const RELEASED = `
ENDPOINT EVICTED NO TOLD_TOGETHER_MS actingAt actsOn after alarmRaised allHold and answerIs anyHolds
apiServerReady apiUp appSuccess appUp atLeastCovered atLeastHold blindNow budgetCovers choice clip complement
componentDown componentUp createGradingSession createHistory cutOff defineGrader defineLab disruptionsAllowed
doesNotHold downtime drawFrom during emptyMemory endedLeaders endpointsReady error etcdLeaderAt fail
faultSpans gaveUp grade holderAt holdsFor inOrder inRotation inSteps intersection isAtMost judge labSummary
lastAnswer leaderEnded leaderships leaseHolders lengthOf loadLab loadLabs longestGap lostPower memberIsLearner
memberLeads memberUp nodeCordoned nodeFrozen nodePower nodeReady nodeTainted not notObserved number or
overlaps pass podsReady quorumIntervals readNumber requireEngine restoresOf rolledOut runAt seconds sequence
servedBy setOf shortIdentity shuffled sighted soFar startsOf successRatio successes successor takeoverReadings
timeline totalLength unanswered union unplugged vacancies webhookPolicy whilst within workloadAvailable
writeOutage writesDowntime writesLongestOutage writesUp`

test('every function that was released is still exported', () => {
  const names = RELEASED.trim().split(/\s+/)
  expect(names.filter((name) => !(name in kit))).toEqual([])
})
