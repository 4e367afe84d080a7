import { onSite } from '../base.ts'

/** Address of one of the course's short recordings on the site. */
export const addressOf = (name: string): string => onSite(`/recordings/${name}.jsonl.gz`)
