import { useEffect, useState } from 'preact/hooks';

/** The time, updated every second; undefined while the page is prerendered. */
export function useClock(): number | undefined {
  const [now, setNow] = useState<number>();
  useEffect(() => {
    setNow(Date.now());
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return now;
}
