import { defineConfig } from 'vitest/config'

// Tests choose their own number of labs, whatever the machine. The workers of all projects inherit this.
process.env['HALAB_MAX_LABS'] = '0'

const everywhere = ['src', 'labs', 'graders', 'e2e/support']
const kubeadmManual = 'e2e/kubeadm/manual.test.ts'
const tests = [...everywhere.map((folder) => `${folder}/**/*.test.ts`), kubeadmManual]
const needsTheMachine = everywhere.map((folder) => `${folder}/**/*.integration.test.ts`)

const installing = (name: string, files: string) => ({
  test: {
    name,
    include: [files],
    fileParallelism: false,
    testTimeout: 900_000,
    hookTimeout: 900_000,
  },
})

export default defineConfig({
  test: {
    projects: [
      {
        // Property tests need several seconds of CPU time, which take much longer on a machine that also runs labs.
        test: { name: 'unit', include: tests, exclude: needsTheMachine, testTimeout: 60_000 },
      },
      {
        // These tests use real processes, namespaces and networks. They mostly wait, so two cores are enough for two
        // labs at the same time.
        test: {
          name: 'integration',
          include: needsTheMachine,
          maxWorkers: 2,
          sequence: { groupOrder: 1 },
          testTimeout: 120_000,
          hookTimeout: 120_000,
        },
      },
      // These tests install a learning record store with pip, and are started by `npm run test:xapi`.
      installing('xapi', 'e2e/xapi/*.test.ts'),
      // `npm run test:gradebooks` installs LibreOffice, and `npm run test:ci` installs halab and starts labs.
      installing('gradebooks', 'e2e/gradebooks/*.test.ts'),
      installing('ci', 'e2e/ci/grading.test.ts'),
      // These tests install halab with npm. Those that have to build the site again take longer, and are started by
      // `npm run test:install`.
      installing('package', 'e2e/package/tarball.test.ts'),
      installing('install', 'e2e/package/{git,upgrade}.test.ts'),
      {
        // The commands of kubeadm's official pages, in real labs. `npm run test:kubeadm` starts them. The first
        // upgrade also installs a second Kubernetes.
        test: {
          name: 'kubeadm',
          include: ['e2e/kubeadm/*.test.ts'],
          exclude: [kubeadmManual],
          fileParallelism: false,
          testTimeout: 2_400_000,
        },
      },
      // Twenty submissions, each on a lab of its own. `npm run test:grade` starts them.
      { test: { name: 'grade', include: ['e2e/grade/*.test.ts'], testTimeout: 2_400_000 } },
      {
        // These tests are started by e2e/kind/run.ts, which provides a container engine and the node image.
        test: {
          name: 'kind',
          include: ['e2e/kind/**/*.test.ts'],
          fileParallelism: false,
          // A test waits several times, for up to two minutes each. On an idle machine, each wait takes less than a tenth of
          // that.
          testTimeout: 360_000,
        },
      },
      // These tests are started by e2e/pods/run.ts, which provides a cluster and the images.
      installing('pods', 'e2e/pods/*.test.ts'),
    ],
  },
})
