/** `7 s`, `3:05 min`, `23:59 h` */
export function durationText(seconds: number): string {
  if (seconds < 60) return `${seconds} s`;
  const [high, low, unit] = seconds < 3600 ? [60, 1, 'min'] : [3600, 60, 'h'];
  const rest = Math.floor((seconds % high) / low);
  return `${Math.floor(seconds / high)}:${String(rest).padStart(2, '0')} ${unit}`;
}
