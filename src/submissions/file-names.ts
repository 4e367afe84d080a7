/** What the name of a submitted file says about it. Canvas adds `-1`, `-2` … to a file that is submitted again. Pure. */

/** Notepad adds `.txt`. */
export const isScriptName = (name: string): boolean => /\.(ba)?sh(\.txt)?$/i.test(name)

/** Among several scripts, this one is run. */
export const isMainScriptName = (name: string): boolean =>
  /^(solution|run|main)(-\d+)?\.(ba)?sh(\.txt)?$/i.test(name)

export const isAnswersName = (name: string): boolean =>
  /^answers(-\d+)?(\.(txt|ya?ml|json))?(\.txt)?$/i.test(name)

export const isManifestName = (name: string): boolean =>
  /\.(ya?ml|json)(\.txt)?$/i.test(name) && !isAnswersName(name) && !/^kustomization\./i.test(name)

export const isRecordingName = (name: string): boolean => /\.jsonl(\.gz)?$/i.test(name)

/** What teachers keep beside the submissions: instructions, and the results of an earlier grading. */
export const isTeachersName = (name: string): boolean =>
  /^(readme|licen[cs]e)$|\.(md|csv|xml|json)$/i.test(name)
