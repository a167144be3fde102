/** The time of day so many minutes after another one, both as `9:05`. */
export function clockAfter(begin: string, minutes: number): string {
  const [hour = 0, minute = 0] = begin.split(':').map(Number);
  const all = hour * 60 + minute + minutes;
  return `${Math.floor(all / 60) % 24}:${String(all % 60).padStart(2, '0')}`;
}

/** A moment as `9:05`, in this computer's time zone. */
export function timeOfDay(time: number): string {
  const date = new Date(time);
  return clockAfter('0:00', date.getHours() * 60 + date.getMinutes());
}
